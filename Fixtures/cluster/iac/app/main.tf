# All that one app has in PostgreSQL and Vault, named after it as in prod.
terraform {
  required_providers {
    vault      = { source = "registry.terraform.io/hashicorp/vault" }
    postgresql = { source = "registry.terraform.io/hashicorp/postgresql" }
  }
}

variable "name" { type = string }
variable "pgbouncer_role" { type = string }
variable "editor_role" { type = string }
variable "auth_backend" { type = string }
variable "database_backend" { type = string }
variable "database_connection" { type = string }

locals {
  # A year, because a checkpoint of running machines may be restored weeks later.
  lease_seconds = 365 * 24 * 3600
}

resource "postgresql_role" "owner" {
  name = "${var.name}_role"
}

# From PostgreSQL 16 on, only who administers a role can give it to the users that he creates.
resource "postgresql_grant_role" "editor" {
  role              = var.editor_role
  grant_role        = postgresql_role.owner.name
  with_admin_option = true
}

resource "postgresql_database" "app" {
  name  = var.name
  owner = postgresql_role.owner.name
}

# pgbouncer checks logins with this function, and only pgbouncer may call it.
resource "postgresql_function" "user_lookup" {
  database         = postgresql_database.app.name
  name             = "user_lookup"
  returns          = "record"
  language         = "sql"
  security_definer = true
  body             = "SELECT usename::pg_catalog.text, passwd FROM pg_catalog.pg_shadow WHERE usename OPERATOR(pg_catalog.=) login"

  arg {
    name = "login"
    type = "text"
  }
  arg {
    name = "uname"
    type = "text"
    mode = "OUT"
  }
  arg {
    name = "phash"
    type = "text"
    mode = "OUT"
  }
}

resource "postgresql_grant" "nobody" {
  database    = postgresql_database.app.name
  schema      = "public"
  object_type = "function"
  objects     = [postgresql_function.user_lookup.name]
  role        = "public"
  privileges  = []
}

resource "postgresql_grant" "pgbouncer" {
  database    = postgresql_database.app.name
  schema      = "public"
  object_type = "function"
  objects     = postgresql_grant.nobody.objects
  role        = var.pgbouncer_role
  privileges  = ["EXECUTE"]
}

resource "vault_database_secret_backend_role" "app" {
  backend     = var.database_backend
  db_name     = var.database_connection
  name        = var.name
  default_ttl = local.lease_seconds
  creation_statements = [
    "CREATE ROLE \"{{name}}\" LOGIN PASSWORD '{{password}}' VALID UNTIL '{{expiration}}' IN ROLE \"${postgresql_grant_role.editor.grant_role}\"",
  ]
  revocation_statements = ["DROP ROLE IF EXISTS \"{{name}}\""]
}

resource "vault_policy" "app" {
  name   = var.name
  policy = <<-EOT
    path "${var.database_backend}/creds/${vault_database_secret_backend_role.app.name}" { capabilities = ["read"] }
    path "kvv2/data/${var.name}/*" { capabilities = ["read"] }
  EOT
}

resource "vault_kubernetes_auth_backend_role" "app" {
  backend                          = var.auth_backend
  role_name                        = var.name
  bound_service_account_names      = [var.name]
  bound_service_account_namespaces = [var.name]
  token_policies                   = [vault_policy.app.name]
  token_ttl                        = local.lease_seconds
}
