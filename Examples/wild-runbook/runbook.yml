# What RECOVERY.md cannot say. With it, that text passes VaultSeal on the profile `cluster` unedited:
#   CLUSTER_RECOVERY=Examples/wild-runbook/runbook.yml drillctl run VaultSeal --profile cluster
# docs/reference/runbooks.md explains the keys.
runbook:
  path: RECOVERY.md
  reading: wide
  shell: as typed
  watch: 5s
  sections:
    VaultSeal: [Unsealing Vault, Getting the app back]
  values:
    <vault-pod>: hashicorp-vault-0
    "{{ app }}": erp
    <VAULT_NODE>: {run: "kubectl -n tools get pod hashicorp-vault-0 -o jsonpath={.spec.nodeName}"}
  hosts:
    192.168.1.203: pi3
    erp.example.org: erp.lab.test
  steps:
    - {heading: Option A, cases: [sealed by an operator]}
    - {heading: Option B, cases: [its pod deleted, its machine restarted]}
    - block: vault operator unseal
      manual:
        minutes: 1
        answers: [{prompt: "Unseal Key (will be hidden):", type: [cluster-keys.json.unseal_keys_b64.0]}]
    - {heading: DO NOT RUN, run: never}
    - {prose: filled its card, run: always}
