global: {checkNewVersion: false}
log: {noColor: true}
# The health check reads the routers' errors here.
api: {insecure: true}
entryPoints:
  traefik: {address: ":18080"}
  web:
    address: ":80"
    http: {middlewares: [routed@file]}
  websecure:
    address: ":443"
    http: {middlewares: [routed@file], tls: {}}
serversTransport:
  forwardingTimeouts: {dialTimeout: 2s}
providers:
  providersThrottleDuration: 100ms
  file: {directory: /etc/gitops/traefik}
  kubernetesCRD: {allowCrossNamespace: true, allowEmptyServices: true, allowExternalNameServices: true}
  kubernetesIngress:
    allowEmptyServices: true
    allowExternalNameServices: true
    ingressEndpoint: {ip: 10.77.0.1}
