http:
  middlewares:
    # This header tells an app's own 404 from Traefik's, which means that no route works.
    routed:
      headers: {customResponseHeaders: {X-Routed-By: traefik}}
    git:
      addPrefix: {prefix: /cgi-bin/git}
  services:
    git:
      loadBalancer: {servers: [{url: "http://127.0.0.1:18090"}]}
