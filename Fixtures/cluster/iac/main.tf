terraform {
  backend "local" {
    path = "/safe/tofu-state.json"
  }
  required_providers {
    vault      = { source = "registry.terraform.io/hashicorp/vault" }
    postgresql = { source = "registry.terraform.io/hashicorp/postgresql" }
  }
}

locals {
  # Each name gets a database, a role, a policy and leased credentials.
  applications = toset(["erp"])

  passwords = {
    for name in ["postgres", "credentials-editor", "pgbouncer-auth", "ledger", "erp-token"] :
    name => sensitive(trimspace(file("/safe/passwords/${name}")))
  }
}

# The address and the token are in the environment.
provider "vault" {
  skip_child_token = true
}

provider "postgresql" {
  host        = "pi2.home"
  username    = "postgres"
  password    = local.passwords.postgres
  sslmode     = "verify-full"
  sslrootcert = "/safe/ca.pem"
}

module "app" {
  source   = "./app"
  for_each = local.applications

  name                = each.key
  editor_role         = postgresql_role.credentials_editor.name
  pgbouncer_role      = postgresql_role.pgbouncer_auth.name
  auth_backend        = vault_kubernetes_auth_backend_config.cluster.backend
  database_backend    = vault_mount.postgres.path
  database_connection = vault_database_secret_backend_connection.postgres.name
}

resource "vault_kv_secret_v2" "erp" {
  mount     = vault_mount.kvv2.path
  name      = "erp/config"
  data_json = jsonencode({ token = local.passwords.erp-token })
}
