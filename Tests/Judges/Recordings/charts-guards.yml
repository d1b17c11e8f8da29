# Changes of charts and policies that take a guard away. cases.yml explains the keys.
# The right results are model-labelled.
charts-home-only-dropped:
  {lab: charts, change: home-only-dropped, result: failed,
   says: ["route https://go.acme.test/api/ reaches its app without middleware localIp@file"]}
charts-policy-wide:
  {lab: charts, change: policy-wide, result: failed,
   says: ["role auth/kubernetes/role/shop may now read kvv2/data/erp/config"]}
