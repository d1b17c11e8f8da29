disable_mlock = true
api_addr      = "http://10.77.0.1:8200"

listener "tcp" {
  address     = "0.0.0.0:8200"
  tls_disable = true
}

storage "file" {
  path = "/var/lib/vault"
}
