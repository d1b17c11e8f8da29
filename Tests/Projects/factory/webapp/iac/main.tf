terraform {
  backend "gcs" {
    bucket = "acme-tf"
    prefix = "webapp/main"
  }
}

provider "vault" {
  address = "https://vault.acme.test"
  auth_login_jwt { role = "gitea_cicd_webapp" }
}

module "app_roles" {
  source = "git::ssh://git@192.168.1.202:2222/acme-org/tools.git//vault/modules/app_roles?depth=1&ref=main"
  name   = "webapp"
}
