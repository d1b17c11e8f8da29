# Vault makes and drops the leased users as this one.
resource "postgresql_role" "credentials_editor" {
  name        = "credentials_editor"
  login       = true
  create_role = true
  password    = local.passwords.credentials-editor

  # Each app grants it a role.
  lifecycle {
    ignore_changes = [roles]
  }
}

resource "postgresql_role" "pgbouncer_auth" {
  name     = "pgbouncer_auth"
  login    = true
  password = local.passwords.pgbouncer-auth
}
