# Changes of charts, Applications and Vault's policies. Their verdicts are model-labelled.
charts-liveness:
  {lab: charts, change: liveness, result: failed, begins: ["liveness probe of links/links", "GET /live gives status 404"]}
charts-network-policy:
  {lab: charts, change: network-policy, result: unproven, says: ["NetworkPolicy shop/only-this-namespace"]}
charts-restart-target:
  {lab: charts, change: restart-target, result: failed, begins: ["lease of shop/shop", "Secret database"]}
