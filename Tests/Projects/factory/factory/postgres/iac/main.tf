terraform {
  backend "gcs" {
    bucket = "acme-tf"
    prefix = "factory/postgres"
  }
  required_providers {
    postgresql = { source = "cyrilgdn/postgresql", version = "1.24.0" }
  }
}

variable "POSTGRES_PASSWORD" { sensitive = true }
variable "CREDENTIALS_EDITOR_PASSWORD" { sensitive = true }

provider "postgresql" {
  host     = "192.168.1.202"
  username = "postgres"
  password = var.POSTGRES_PASSWORD
  sslmode  = "disable"
}

resource "postgresql_role" "owner" {
  name = "webapp_role"
}

resource "postgresql_database" "webapp" {
  name  = "webapp"
  owner = postgresql_role.owner.name
}

# Vault makes each leased user with this login.
resource "postgresql_role" "credentials_editor" {
  name        = "credentials_editor"
  login       = true
  create_role = true
  password    = var.CREDENTIALS_EDITOR_PASSWORD
  lifecycle {
    ignore_changes = [roles]
  }
}

resource "postgresql_grant_role" "credentials_editor" {
  role              = postgresql_role.credentials_editor.name
  grant_role        = postgresql_role.owner.name
  with_admin_option = true
}

resource "postgresql_role" "pgbouncer" {
  name     = "pgbouncer_auth"
  login    = true
  password = "pgbouncer_auth"
}

resource "postgresql_function" "user_lookup" {
  database         = postgresql_database.webapp.name
  name             = "user_lookup"
  returns          = "record"
  language         = "sql"
  security_definer = true
  body             = "SELECT usename::text, passwd FROM pg_catalog.pg_shadow WHERE usename = login"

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
