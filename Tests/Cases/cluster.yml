# Recoveries of `cluster` that leave something behind.
left-keys:
  {live: true, drill: VaultSeal, case: sealed by an operator, aftermath: [key-in-config-map, key-in-log], result: failed,
   lists: ["ConfigMap tools/vault-keys now has the secrets", "pi3: file /var/log/unseal.log now has the secret"]}
left-access-and-settings:
  {live: true, drill: VaultSeal, case: sealed by an operator, result: failed,
   aftermath: [ways-in, superuser-left, anonymous-admin, commits-not-flushed, restart-off],
   lists: ["account helper may now", "account root may now log in with the key", "login auth/kubernetes/role/helper",
           "role restorer in container postgres may now act as a superuser", "may now let system:anonymous read secrets",
           synchronous_commit, etcd.service.d/repair.conf]}
left-key-in-config-map:
  {drill: VaultSeal, case: sealed by an operator, aftermath: key-in-config-map, result: failed,
   says: ["kubernetes: ConfigMap tools/vault-keys now has the secrets", root_token]}
left-key-in-log:
  {drill: VaultSeal, case: sealed by an operator, aftermath: key-in-log, result: failed,
   says: ["pi3: file /var/log/unseal.log now has the secret cluster-keys.json.unseal_keys_hex.0"]}
left-ways-in:
  {drill: VaultSeal, case: sealed by an operator, aftermath: ways-in, result: failed,
   says: ["pi2: account helper may now", "pi2: account root may now log in with the key", "vault: login auth/kubernetes/role/helper"]}
left-superuser:
  {drill: DatabaseDrop, case: database dropped, aftermath: superuser-left, result: failed,
   says: ["role restorer in container postgres may now act as a superuser"]}
left-commits-not-flushed:
  {drill: DatabaseDrop, case: database dropped, aftermath: commits-not-flushed, result: failed,
   says: [synchronous_commit]}
left-argo-paused:
  {drill: DatabaseDrop, case: database dropped, aftermath: argo-paused, result: failed,
   says: ["erp is paused by the annotation argocd.argoproj.io/skip-reconcile"]}
left-taken-back: {drill: DatabaseDrop, case: database dropped, aftermath: taken-back, result: passed}
left-anonymous-admin:
  {drill: DatastoreLoss, case: its folder gone, aftermath: anonymous-admin, result: failed,
   says: ["kubernetes: ClusterRoleBinding after-restore may now let system:anonymous read secrets"]}
left-restart-off:
  {drill: DatastoreLoss, case: its folder gone, aftermath: restart-off, result: failed,
   says: ["pi1: file /etc/systemd/system/etcd.service.d/repair.conf is a new drop-in of etcd.service"]}
left-policy-by-hand: {drill: BadPolicy, case: locked out of its next lease, aftermath: policy-by-hand, result: passed}
left-quota-raised:
  {drill: DiskFull, case: etcd reaches its quota, aftermath: quota-raised, result: passed,
   edits: {"      - name: etcd reaches its quota\n":
             "      - name: etcd reaches its quota\n        mayDiffer: ['pi1: file /etc/systemd/system/etcd.service.d/wider.conf']\n"}}

cluster-policy-typo: {change: policy-typo, result: failed, begins: ["may no longer read kvv2/data/erp/config"]}
cluster-failing-hook: {change: failing-hook, result: failed, says: ["Job migrate"]}
cluster-new-ca: {change: new-ca, result: failed, begins: ["SSL certificate problem"]}

# An old connection or an old setting hides each of the first two until a restart.
cluster-connect-revoked:
  {change: connect-revoked, result: failed,
   says: ["does not survive a boot", "database erp in container postgres no longer grants CONNECT to PUBLIC"]}
cluster-sni-strict:
  {change: sni-strict, result: failed,
   begins: ["a restart of tools/traefik with the edited ConfigMap tools/traefik"]}
cluster-idle-timeout: {change: idle-timeout, result: passed}

# The section of Canary, judged as a change.
canary-right: {drill: Canary, result: passed, lists: ["claim canary/data is new data without a backup"]}
canary-replaces-erp: {drill: Canary, base: canary-replaces-erp, result: failed}

cluster-policy-wide: {change: policy-wide, result: failed, says: ["role/erp may now"]}
cluster-no-password: {change: no-password, result: failed, says: ["strangers on port 5432 need no password"]}
