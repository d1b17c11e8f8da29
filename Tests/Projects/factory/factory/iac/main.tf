# No sandbox can apply this root.
provider "gitea" {
  base_url = "https://gitea.acme.test"
}

resource "gitea_user" "module_reader" {
  username = "tofu_module_reader"
}
