terraform {
  backend "gcs" {
    bucket = "acme-tf"
    prefix = "tools/vault"
  }
  required_providers {
    vault = { source = "hashicorp/vault", version = "4.4.0" }
  }
}

variable "CREDENTIALS_EDITOR_PASSWORD" { sensitive = true }

provider "vault" {
  address = "https://vault.acme.test"
  auth_login_jwt { role = "gitea_cicd" }
}

resource "vault_auth_backend" "kubernetes" {
  type = "kubernetes"
}

resource "vault_mount" "kvv2" {
  path    = "kvv2"
  type    = "kv"
  options = { version = "2" }
}

resource "vault_mount" "postgres" {
  path = "postgres"
  type = "database"
}

resource "vault_database_secret_backend_connection" "postgres" {
  backend       = vault_mount.postgres.path
  name          = "postgres"
  allowed_roles = ["*"]
  postgresql {
    connection_url = "postgresql://{{username}}:{{password}}@192.168.1.202:5432/webapp"
    username       = "credentials_editor"
    password       = var.CREDENTIALS_EDITOR_PASSWORD
  }
}
