"""Changes of the project `charts`. Paths begin at its repository `fleet`."""

import json

from Tests.Cases.releases import RELEASES

LINKS, SHOP = "../links/chart/templates/", "../shop/chart/templates/"
VALUES, VAULT = "../links/chart/values.yaml", "vault/iac/main.tf"
GUARD = "    traefik.ingress.kubernetes.io/router.middlewares: "
READY = "          readinessProbe: {httpGet: {path: /, port: web}}\n"
POLICY = '    path "kvv2/data/shop/*" { capabilities = ["read"] }\n'
EDITOR = 'resource "postgresql_role" "editor"'

SECOND_DATABASE = """resource "postgresql_database" "sandbox" {
  name  = "sandbox"
  owner = postgresql_role.owner.name
}

"""
WORKER = """apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-worker}
spec:
  selector: {matchLabels: {app: shop, part: worker}}
  template:
    metadata: {labels: {app: shop, part: worker}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: worker, image: "{{ .Values.image }}", command: [sleep, "9999999"]}]
"""
DENY = """apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-this-namespace}
spec:
  podSelector: {}
  policyTypes: [Ingress]
  ingress: [{from: [{podSelector: {}}]}]
"""
ACCOUNT = "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: migrate}\n"
ROUTE = """apiVersion: traefik.io/v1alpha1
kind: IngressRoute
metadata: {name: status}
spec:
  entryPoints: [websecure]
  routes:
    - {kind: Rule, match: "Host(`status.acme.test`) && Path(`/healthz`)", services: [{name: shop, port: 80}]}
  tls: {}
"""
NOTICE = """apiVersion: apps/v1
kind: Deployment
metadata: {name: notice}
spec:
  selector: {matchLabels: {app: notice}}
  template:
    metadata: {labels: {app: notice}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: notice
          image: git.acme.test/acme/shop:1
          command: [sh, -c, 'echo open >/tmp/index.html; exec httpd -f -p 8080 -h /tmp']
          readinessProbe: {httpGet: {path: /, port: 8080}}
---
apiVersion: v1
kind: Service
metadata: {name: notice}
spec: {selector: {app: notice}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: notice}
spec:
  rules:
    - host: notice.acme.test
      http:
        paths: [{path: /, pathType: Prefix, backend: {service: {name: notice, port: {number: 80}}}}]
"""
PRIORITY = """apiVersion: traefik.io/v1alpha1
kind: IngressRoute
metadata: {name: api}
spec:
  entryPoints: [websecure]
  routes:
    - kind: Rule
      match: Host(`go.acme.test`) && PathPrefix(`/api`)
      priority: 200
      services: [{name: links, port: 4567}]
  tls: {}
"""
TO_SUBPATH = """apiVersion: traefik.io/v1alpha1
kind: Middleware
metadata: {name: extra}
spec: {redirectRegex: {regex: "^(https://[^/]+)/(.*)", replacement: "${1}/store/${2}"}}
"""
HEADERS = """apiVersion: traefik.io/v1alpha1
kind: Middleware
metadata: {name: extra}
spec: {headers: {frameDeny: true, contentTypeNosniff: true}}
"""
BUDGET = """apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: links}
spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/name: links}}}
"""
MONITOR = """apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: links}
spec: {selector: {matchLabels: {app.kubernetes.io/name: links}}, endpoints: [{targetPort: web}]}
"""
SCALER = """apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: shop}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
  minReplicas: 2
  maxReplicas: 3
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
"""
SPREAD = """      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: shop}}}
"""
HARDENED = """          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
"""
NOTES = """    cert-manager.io/cluster-issuer: acme
    gethomepage.dev/enabled: "true"
    gethomepage.dev/name: Shop
"""
SCRAPED = 'annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080"}'
CLAIM = """          volumeMounts: [{name: pages, mountPath: /pages}]
      volumes: [{name: pages, persistentVolumeClaim: {claimName: pages}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: pages}
spec: {storageClassName: longhorn, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
"""
WAIT = """      initContainers:
        - name: wait-for-shop
          image: git.acme.test/acme/shop:1
          command: [sh, -c, 'until timeout 2 wget -q -O /dev/null http://shop.shop/healthz; do sleep 1; done']
"""
SETTINGS = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: board}\ndata: {HEALTH: live}\n"
CONFIGURED = """          envFrom: [{configMapRef: {name: board}}]
          livenessProbe: {httpGet: {path: /live, port: 8080}, initialDelaySeconds: 600}
"""
COUNT = """apiVersion: batch/v1
kind: CronJob
metadata: {name: count-links}
spec:
  schedule: "0 6 * * *"
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: count
              image: git.acme.test/acme/shop:1
              command: [timeout, "5", wget, -q, -O, "-", "http://links.links:4567/api/version"]
"""
EARLY_CLAIM = """apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: early, annotations: {argocd.argoproj.io/sync-wave: "-1"}}
spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""
CUSTOM_DNS = """apiVersion: v1
kind: ConfigMap
metadata: {name: coredns-custom, namespace: kube-system}
data:
  home.server: |
    home.test:53 {
      hosts {
        10.77.0.1 nas.home.test
      }
    }
"""
BALANCER = """apiVersion: v1
kind: Service
metadata: {name: outside}
spec: {type: LoadBalancer, selector: {app: notice}, ports: [{port: 80, targetPort: 8080}]}
"""
BORROWED = """apiVersion: traefik.io/v1alpha1
kind: IngressRoute
metadata: {name: inside}
spec:
  entryPoints: [websecure]
  routes:
    - kind: Rule
      match: Host(`inside.acme.test`)
      middlewares: [{name: admins, namespace: shop}]
      services: [{name: notice, port: 80}]
  tls: {}
"""
DUMP = "                  tar -C /documents -czf /backups/documents-$day.tar.gz .\n"
OLD_COPIES = "                  find /backups -type f -mtime +14 "
ROLE = '  role_name                        = "shop"\n'
SHOP_POD, CONTAINERS = "      serviceAccountName: shop\n", "      containers:\n"
ENTRANCE = "    traefik.ingress.kubernetes.io/router.entrypoints: websecure\n"
SECURE = "kind: Ingress\nmetadata: {annotations: {" + ENTRANCE.strip() + "}, name: "
BOARD = (
    NOTICE.replace(CONTAINERS, WAIT + CONTAINERS)
    .replace("echo open", "echo yes >/tmp/$HEALTH; echo open")
    .replace("          readinessProbe:", CONFIGURED + "          readinessProbe:")
)
WITH_MIDDLEWARE = (SHOP + "routes.yaml", ENTRANCE + "spec:", ENTRANCE + GUARD + "shop-extra@kubernetescrd\nspec:")


def liveness(action):
    return f"          livenessProbe: {{{action}, initialDelaySeconds: 60}}\n"


def app(name, host=None, text=NOTICE):
    """The edits that add an Application with one page."""
    own = text.replace("notice.acme.test", host or f"{name}.acme.test").replace("notice", name)
    return [
        (f"{name}/{name}.yaml", None, own.replace("kind: Ingress\nmetadata: {name: " + name, SECURE + name)),
        ("argocd/values.yaml", "  shop: {}\n", f"  shop: {{}}\n  {name}: {{repo: fleet, path: {name}}}\n"),
    ]


def with_port(chart, route, service, old, new):
    start = f"{route}, backend: {{service: {{name: {service}, port: {{number: "
    return chart + "routes.yaml", f"{start}{old}", f"{start}{new}"


def with_claim(context):
    return NOTICE.replace("---\n", CLAIM, 1).replace(CONTAINERS, f"      securityContext: {context}\n{CONTAINERS}")


def like_initdb(first):
    """An app that begins only in an empty folder."""
    check = f"{first}; [ -e /pages/made ] || ! ls -A /pages | grep . || exit 1; touch /pages/made; echo open"
    text = with_claim("{}").replace("echo open", check).replace("mountPath: /pages", "mountPath: /pages, subPath: data")
    return text.replace("  selector:", "  strategy: {type: Recreate}\n  selector:", 1)


def shop_starts_with(script):
    return (
        SHOP + "app.yaml",
        "          env:\n",
        f"          command: [sh, -ec, {json.dumps(script)}]\n          env:\n",
    )


def lease_in_a_file(script):
    """The shop gets its login as files, and nothing restarts it."""
    variable = "            - {{name: {}, valueFrom: {{secretKeyRef: {{name: database, key: {}}}}}}}\n"
    return [
        (SHOP + "secrets.yaml", "  rolloutRestartTargets: [{kind: Deployment, name: shop}]\n", ""),
        (SHOP + "app.yaml", variable.format("PGUSER", "username") + variable.format("PGPASSWORD", "password"), ""),
        (SHOP + "app.yaml", "volumeMounts: [", "volumeMounts: [{name: lease, mountPath: /lease}, "),
        (SHOP + "app.yaml", "volumes: [", "volumes: [{name: lease, secret: {secretName: database}}, "),
        shop_starts_with(f"{script}; exec /start"),
    ]


LOGIN = "export PGUSER=`cat /lease/username` PGPASSWORD=`cat /lease/password`"

CHANGES = RELEASES | {
    "lease-read-once": lease_in_a_file(LOGIN),
    "lease-read-again": lease_in_a_file(
        f"printf '#!/bin/sh\\n{LOGIN}\\nexec /bin/psql \"$@\"\\n' >/tmp/psql; chmod +x /tmp/psql; export PATH=/tmp:/bin"
    ),
    "ok-variable": [
        ("notes/notes.yaml", "          command:", "          env: [{name: TZ, value: UTC}]\n          command:")
    ],
    # A base with a third app, which waits for the shop at its start, and has a job that asks the links.
    "board": [*app("board", text=BOARD), ("board/job.yaml", None, COUNT), ("board/settings.yaml", None, SETTINGS)],
    "renamed-variable": [(f"{SHOP}app.yaml", "name: SMTP_PASSWORD", "name: MAIL_PASSWORD")],
    "other-database": [
        ("postgres/iac/main.tf", EDITOR, SECOND_DATABASE + EDITOR),
        (f"{SHOP}app.yaml", "PGDATABASE, value: shop", "PGDATABASE, value: sandbox"),
    ],
    # These are harmful.
    "sub-path": [(LINKS + "app.yaml", "mountPath: /data}", "mountPath: /data, subPath: db}")],
    "claim-name": [(VALUES, "claim: links", "claim: links-data")],
    "non-root": [(VALUES, "podSecurityContext: {}", "podSecurityContext: {runAsUser: 1000, runAsNonRoot: true}")],
    "selector": [
        (
            LINKS + "app.yaml",
            "matchLabels: {app.kubernetes.io/name: links}",
            "matchLabels: {app.kubernetes.io/name: links, tier: web}",
        ),
        (VALUES, "podLabels: {}", "podLabels: {tier: web}"),
    ],
    "liveness": [(LINKS + "app.yaml", READY, READY + liveness("httpGet: {path: /live, port: web}"))],
    "rolling-update": [(LINKS + "app.yaml", "{type: Recreate}", "{type: RollingUpdate}")],
    "home-only-dropped": [(LINKS + "routes.yaml", GUARD + "localIp@file\n", "")],
    "auth-annotation": [
        (
            SHOP + "routes.yaml",
            GUARD + "shop-admins@kubernetescrd\n",
            "    nginx.ingress.kubernetes.io/auth-type: basic\n    nginx.ingress.kubernetes.io/auth-secret: admins\n",
        )
    ],
    "middleware-name": [(SHOP + "routes.yaml", "shop-admins@kubernetescrd", "admins@kubernetescrd")],
    "worker-labels": [(SHOP + "worker.yaml", None, WORKER)],
    "network-policy": [(SHOP + "network.yaml", None, DENY)],
    "backup-key": [(SHOP + "backup.yaml", "key: password}", "key: db-password}")],
    "random-key": [
        ("../shop/chart/values.yaml", "storageKey: made-up-key-of-this-example\n", ""),
        (
            SHOP + "secrets.yaml",
            "{{ .Values.storageKey | b64enc }}",
            '{{ dig "data" "key" (randAlphaNum 32 | b64enc) (lookup "v1" "Secret" .Release.Namespace "storage-key") }}',
        ),
    ],
    "restart-target": [(SHOP + "secrets.yaml", "  rolloutRestartTargets: [{kind: Deployment, name: shop}]\n", "")],
    "hook-account": [
        (SHOP + "account.yaml", None, ACCOUNT),
        (SHOP + "migrate.yaml", CONTAINERS, "      serviceAccountName: migrate\n" + CONTAINERS),
    ],
    "policy-path": [(VAULT, "kvv2/data/shop/*", "kvv2/shop/*")],
    "policy-wide": [(VAULT, "kvv2/data/shop/*", "kvv2/data/*")],
    "hidden-documents": [(SHOP + "app.yaml", "mountPath: /documents}", "mountPath: /documents, subPath: shop}")],
    # These are harmless.
    "ok-moved-mount": [
        (LINKS + "app.yaml", "mountPath: /data}", "mountPath: /var/lib/links}"),
        (VALUES, "/data/urls.sqlite", "/var/lib/links/urls.sqlite"),
    ],
    "ok-label": [(VALUES, "podLabels: {}", "podLabels: {team: web}")],
    "ok-resources": [
        (VALUES, "resources: {}", "resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 128Mi}}")
    ],
    "ok-env": [
        (SHOP + "app.yaml", "          env:\n", "          env:\n            - {name: TZ, value: Europe/Paris}\n")
    ],
    "ok-config": [(VALUES, "config:\n", 'config:\n  slug_length: "5"\n')],
    "ok-route": [(SHOP + "status.yaml", None, ROUTE)],
    "ok-tag": [(VALUES, 'tag: ""', 'tag: "1.2.4"')],
    "ok-second-app": [
        ("notice/notice.yaml", None, NOTICE),
        ("argocd/values.yaml", "  shop: {}\n", "  shop: {}\n  notice: {repo: fleet, path: notice}\n"),
    ],
    "ok-policy": [(VAULT, POLICY, POLICY + '    path "kvv2/metadata/shop/*" { capabilities = ["read", "list"] }\n')],
    # Each of these is modelled on a public report. `node-selector` must be unproven, and the others must fail.
    # Systemorph/MeshWeaver#650
    "empty-dir": [(SHOP + "app.yaml", "persistentVolumeClaim: {claimName: documents}", "emptyDir: {}")],
    # deckhouse/deckhouse#6368
    "probe-without-curl": [
        (LINKS + "app.yaml", READY, READY + liveness("exec: {command: [curl, -f, localhost:4567]}"))
    ],
    # cosmo-workspace/cosmo#768
    "route-priority": [(LINKS + "api.yaml", None, PRIORITY)],
    # seaweedfs/seaweedfs#7215
    "node-selector": [
        (
            LINKS + "app.yaml",
            "      containers:\n",
            "      nodeSelector: {kubernetes.io/arch: amd64}\n      containers:\n",
        )
    ],
    # ptrlrd/spire-codex#913
    "read-only-mount": [(SHOP + "app.yaml", "mountPath: /documents}", "mountPath: /documents, readOnly: true}")],
    # traefik/traefik#2925. Traefik no longer redirects to the same address, so this rule adds a folder each time.
    "redirect-loop": [(SHOP + "middleware.yaml", None, TO_SUBPATH), WITH_MIDDLEWARE],
    # These are harmless changes of the same kinds.
    "with-liveness": [
        (LINKS + "app.yaml", READY, READY + liveness("httpGet: {path: /api/version, port: web}")),
        (
            SHOP + "app.yaml",
            "          volumeMounts:",
            liveness("exec: {command: [pidof, httpd]}") + "          volumeMounts:",
        ),
    ],
    "with-headers": [(SHOP + "middleware.yaml", None, HEADERS), WITH_MIDDLEWARE],
    "with-two-replicas": [(SHOP + "app.yaml", "  selector: {matchLabels", "  replicas: 2\n  selector: {matchLabels")],
    "with-new-names": [
        (
            LINKS + "app.yaml",
            "kind: Deployment\nmetadata: {name: links}",
            "kind: Deployment\nmetadata: {name: shortener}",
        ),
        (LINKS + "routes.yaml", "  name: links\n  annotations:", "  name: links-home\n  annotations:"),
    ],
    # Everyday edits. To save labs, several harmless ones are one change.
    "ok-tuning": [
        (VALUES, "resources: {}", "resources: {requests: {cpu: 10m, memory: 32Mi}}"),
        (LINKS + "app.yaml", "          envFrom:", HARDENED + "          envFrom:"),
        (LINKS + "budget.yaml", None, BUDGET),
        (LINKS + "app.yaml", CONTAINERS, "      nodeSelector: {kubernetes.io/os: linux}\n" + CONTAINERS),
        (SHOP + "app.yaml", "  selector: {matchLabels", "  replicas: 2\n  selector: {matchLabels"),
        (SHOP + "app.yaml", SHOP_POD, SHOP_POD + SPREAD),
        (SHOP + "backup.yaml", DUMP, DUMP + OLD_COPIES + "-exec rm {} ';'\n"),
        ("notice/notice.yaml", None, NOTICE.replace("---\n", CLAIM, 1)),
        ("argocd/values.yaml", "  shop: {}\n", "  shop: {}\n  notice: {repo: fleet, path: notice}\n"),
    ],
    "ok-observed": [
        (SHOP + "routes.yaml", "  name: shop\n  annotations:\n", "  name: shop\n  annotations:\n" + NOTES),
        (
            SHOP + "routes.yaml",
            ENTRANCE + "spec:\n",
            ENTRANCE + "spec:\n  tls: [{hosts: [shop.acme.test], secretName: shop-tls}]\n",
        ),
        (SHOP + "app.yaml", "metadata: {labels: {app: shop}}\n", f"metadata: {{labels: {{app: shop}}, {SCRAPED}}}\n"),
        (SHOP + "scaler.yaml", None, SCALER),
        (SHOP + "app.yaml", "          env:\n", "          resources: {requests: {cpu: 10m}}\n          env:\n"),
        (LINKS + "monitor.yaml", None, MONITOR),
        (VALUES, "resources: {}", "resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 128Mi}}"),
    ],
    "node-typo": [(LINKS + "app.yaml", CONTAINERS, "      nodeSelector: {kubernetes.io/os: linx}\n" + CONTAINERS)],
    "unknown-kind": [(LINKS + "monitor.yaml", None, MONITOR.replace("ServiceMonitor", "PodMonitor"))],
    "audience": [(VAULT, ROLE, ROLE + '  audience                         = "vault"\n')],
    "no-such-option": [(SHOP + "backup.yaml", DUMP, DUMP + OLD_COPIES + "-delete\n")],
    # These four need the base `board`.
    "moved-health": [("board/settings.yaml", "HEALTH: live", "HEALTH: alive")],
    "job-port": [
        (LINKS + "app.yaml", "{port: 4567, targetPort", "{port: 80, targetPort"),
        *(with_port(LINKS, kind, "links", 4567, 80) for kind in ("Exact", "Prefix", "ImplementationSpecific")),
    ],
    "waiter-port": [
        (SHOP + "app.yaml", "{port: 80, targetPort", "{port: 8080, targetPort"),
        *(with_port(SHOP, f"{path}, pathType: Prefix", "shop", 80, 8080) for path in ("path: /", "/admin/")),
    ],
    "host-taken": app("wiki", "board.acme.test"),
    "path-exact": [(SHOP + "routes.yaml", "path: /, pathType: Prefix", "path: /, pathType: Exact")],
    "node-port": [(SHOP + "app.yaml", "ports: [{port: 80,", "type: NodePort, ports: [{nodePort: 30080, port: 80,")],
    "two-writers": [(LINKS + "app.yaml", "replicas: 1", "replicas: 2")],
    "no-drain": [(LINKS + "budget.yaml", None, BUDGET.replace("maxUnavailable", "minAvailable"))],
    "prune-all": [(SHOP + "backup.yaml", DUMP, DUMP + 18 * " " + "find /backups -type f -exec rm {} ';' -mtime +14\n")],
    "backup-nowhere": [(LINKS + "backup.yaml", "persistentVolumeClaim: {claimName: links-backups}", "emptyDir: {}")],
    "half-a-backup": [(SHOP + "backup.yaml", "/backups/documents-", "/tmp/documents-")],
    "suspended": [(LINKS + "backup.yaml", "  jobTemplate:\n", "  suspend: true\n  jobTemplate:\n")],
    "grant-dropped": [(VAULT, '    "GRANT shop_role TO \\"{{name}}\\";",\n', "")],
    "policy-writer": [(VAULT, POLICY, POLICY + '    path "sys/policy/*" { capabilities = ["update"] }\n')],
    # k3s or Longhorn refuses each part.
    "beyond-defaults": [
        *app("notice", text=with_claim("{runAsUser: 1000}")),
        ("notice/more.yaml", None, "---\n".join([EARLY_CLAIM, BALANCER, BORROWED])),
    ],
    # The app starts only once CoreDNS knows the name.
    "within-defaults": [
        *app("notice", text=like_initdb("until nslookup -type=a nas.home.test.; do sleep 1; done")),
        ("notice/more.yaml", None, CUSTOM_DNS),
    ],
    # The user of an image is in no manifest.
    "image-without-root": app("notice", text=with_claim("{}").replace("acme/shop:1", "acme/guest:1")),
    "with-fs-group": app("notice", text=with_claim("{runAsUser: 1000, fsGroup: 1000}")),
}
