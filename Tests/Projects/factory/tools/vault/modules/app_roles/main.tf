terraform {
  required_providers {
    vault = { source = "vault", version = "4.4.0" }
  }
}

variable "name" { type = string }

resource "vault_database_secret_backend_role" "app" {
  backend = "postgres"
  db_name = "postgres"
  name    = var.name
  creation_statements = [
    "CREATE ROLE \"{{name}}\" WITH LOGIN PASSWORD '{{password}}' VALID UNTIL '{{expiration}}';",
    "GRANT ${var.name}_role TO \"{{name}}\";",
  ]
  revocation_statements = ["ALTER ROLE \"{{name}}\" NOLOGIN;"]
}

resource "vault_policy" "app" {
  name   = var.name
  policy = <<-EOT
    path "postgres/creds/${var.name}" { capabilities = ["read"] }
    path "kvv2/data/${var.name}/*" { capabilities = ["read"] }
  EOT
}

resource "vault_kubernetes_auth_backend_role" "app" {
  role_name                        = var.name
  bound_service_account_names      = ["default"]
  bound_service_account_namespaces = [var.name]
  token_policies                   = [vault_policy.app.name]
}
