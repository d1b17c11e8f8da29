# The gate Plan (docs/reference/plan.md). A person decides on every change of this file and of plan-dns.tfstate.
roots:
  - path: iac
    state: /safe/tofu-state.json
    env:
      VAULT_TOKEN: {run: jq -er .root_token /safe/cluster-keys.json}
  - path: dns
    plannedOnly: true
    state: gates/plan-dns.tfstate
    env:
      # The provider checks its form, and never sends it.
      CLOUDFLARE_API_TOKEN: made-up-token-that-is-forty-letters-long

# What holds data that no apply brings back, and what the app's leases and logins hang on.
protected:
  - postgresql_database
  - module.app["erp"].postgresql_role.owner
  - vault_mount
  - vault_auth_backend
  - vault_database_secret_backend_connection

throwawayZone: {id: 0123456789abcdef0123456789abcdef, name: throwaway.test}
