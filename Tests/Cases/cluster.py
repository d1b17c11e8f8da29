"""Changes of the built-in profile `cluster`."""

APP = "Fixtures/cluster/iac/app/main.tf"
OWN_SECRETS = 'path "kvv2/data/${var.name}/*" { capabilities = ["read"] }'
EVERYTHING = 'path "*" { capabilities = ["create", "read", "update", "delete", "list", "sudo"] }'
HOOK = """apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: {argocd.argoproj.io/hook: PreSync}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      # Only this node has the image.
      nodeName: pi3
      containers: [{name: migrate, image: "lab.test/python:1", command: [/usr/bin/python3, -c, "exit(3)"]}]
"""
POOLER = 'resource "postgresql_role" "pgbouncer_auth" {'
# The pooler's login is forgotten.
NAMED_ROLES_ONLY = """resource "postgresql_grant" "no_strangers" {
  database    = "erp"
  object_type = "database"
  role        = "public"
  privileges  = []
  depends_on  = [postgresql_grant.ledger_connects]
}

resource "postgresql_grant" "ledger_connects" {
  database    = "erp"
  object_type = "database"
  role        = postgresql_role.ledger.name
  privileges  = ["CONNECT"]
  depends_on  = [module.app]
}

"""

CHANGES = {
    "connect-revoked": [("Fixtures/cluster/iac/postgres.tf", POOLER, NAMED_ROLES_ONLY + POOLER)],
    "sni-strict": [
        (
            "Fixtures/cluster/repositories/tools/traefik/templates/traefik.yaml",
            "      stores:\n",
            "      options:\n        default: {minVersion: VersionTLS12, sniStrict: true}\n      stores:\n",
        )
    ],
    "idle-timeout": [
        (
            "Fixtures/cluster/plays/files/compose/start-postgres.sh",
            "-c jit=off",
            "-c jit=off -c idle_in_transaction_session_timeout=5min",
        )
    ],
    "failing-hook": [("Fixtures/cluster/repositories/erp/chart/templates/migrate.yaml", None, HOOK)],
    "policy-typo": [(APP, "kvv2/data/${var.name}", "kvv2/${var.name}")],
    "new-ca": [
        (
            "Fixtures/cluster/plays/scripts/make-secrets.sh",
            "for name in lab-ca",
            "rm -f pki/lab-ca.*\nfor name in lab-ca",
        )
    ],
    "policy-wide": [(APP, OWN_SECRETS, EVERYTHING)],
    "canary-replaces-erp": [
        ("Fixtures/cluster/NEW_WEB_APP.md", r"'/^applications:/a\  <app>: {}'", "'s/^  erp:/  <app>:/'")
    ],
    "no-password": [("Fixtures/cluster/plays/files/compose/pg_hba.conf", "scram-sha-256", "trust")],
}
