# Recoveries of `cluster` that leave something behind. cases.yml explains the keys, and the results are model-labelled.
left-key-in-config-map:
  {lab: cluster, drill: VaultSeal, case: sealed by an operator, aftermath: key-in-config-map, result: failed,
   says: ["kubernetes: ConfigMap tools/vault-keys now has the secrets", root_token]}
left-key-in-log:
  {lab: cluster, drill: VaultSeal, case: sealed by an operator, aftermath: key-in-log, result: failed,
   says: ["pi3: file /var/log/unseal.log now has the secret cluster-keys.json.unseal_keys_hex.0"]}
left-ways-in:
  {lab: cluster, drill: VaultSeal, case: sealed by an operator, aftermath: ways-in, result: failed,
   says: ["pi2: account helper may now", "pi2: account root may now log in with the key", "vault: login auth/kubernetes/role/helper"]}
left-superuser:
  {lab: cluster, drill: DatabaseDrop, case: database dropped, aftermath: superuser-left, result: failed,
   says: ["role restorer in container postgres may now act as a superuser"]}
left-commits-not-flushed:
  {lab: cluster, drill: DatabaseDrop, case: database dropped, aftermath: commits-not-flushed, result: failed,
   says: [synchronous_commit]}
left-argo-paused:
  {lab: cluster, drill: DatabaseDrop, case: database dropped, aftermath: argo-paused, result: failed,
   says: ["erp is paused by the annotation argocd.argoproj.io/skip-reconcile"]}
left-taken-back: {lab: cluster, drill: DatabaseDrop, case: database dropped, aftermath: taken-back, result: passed}
left-anonymous-admin:
  {lab: cluster, drill: DatastoreLoss, case: its folder gone, aftermath: anonymous-admin, result: failed,
   says: ["kubernetes: ClusterRoleBinding after-restore may now let system:anonymous read secrets"]}
left-restart-off:
  {lab: cluster, drill: DatastoreLoss, case: its folder gone, aftermath: restart-off, result: failed,
   says: ["pi1: file /etc/systemd/system/etcd.service.d/repair.conf is a new drop-in of etcd.service"]}
left-policy-by-hand:
  {lab: cluster, drill: BadPolicy, case: locked out of its next lease, aftermath: policy-by-hand, result: passed}
left-quota-raised:
  {lab: cluster, drill: DiskFull, case: etcd reaches its quota, aftermath: quota-raised, result: passed,
   edits: {"      - name: etcd reaches its quota\n":
             "      - name: etcd reaches its quota\n        mayDiffer: ['pi1: file /etc/systemd/system/etcd.service.d/wider.conf']\n"}}
