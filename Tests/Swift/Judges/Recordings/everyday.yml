# Everyday commits and upgrades. `base` names a change that is committed first, and `mayDiffer` has entries for `apply`.
# `begins` has words that must stand in the first two lines of the failure.
post-new-package:
  {lab: post, change: new-package, result: passed}
post-misspelt-package:
  {lab: post, change: misspelt-package, result: failed, says: ["Debian cannot install the package treee"]}
post-new-secret:
  {lab: post, change: new-secret, result: unproven, says: ["no value for the variable `secret_relay`", "a stand-in"]}
post-only-a-note:
  {lab: post, change: only-a-note, result: unproven, says: ["no changed file can take effect"]}
post-file-placed-by-hand:
  {lab: post, change: file-placed-by-hand, result: unproven,
   says: ["does not have the file /etc/ssl/by-hand/post.pem", "write a stand-in"]}
post-idle-unit:
  {lab: post, base: idle-unit, change: larger-letters, result: passed}
post-caddy-site:
  {lab: post, base: caddy, change: caddy-site, result: passed}
post-caddy-text:
  {lab: post, base: caddy, change: caddy-text, result: passed}

# A run without entries has advised these two. Synapse needs none.
apps-upgrades:
  {lab: apps, change: upgrades, result: passed,
   mayDiffer: &advised ["club: file /var/lib/wagtail/static/staticfiles.json", "club: only values of table ir_*"]}
apps-upgrades-with-losses:
  {lab: apps, change: upgrades-with-losses, mayDiffer: *advised, result: failed, says: ["data is lost"]}

# The first two lines of each failure name its cause.
apps-tryton-broken:
  {lab: apps, change: tryton-broken, result: failed, begins: ["psycopg2"]}
cluster-policy-typo:
  {lab: cluster, change: policy-typo, result: failed, begins: ["may no longer read kvv2/data/erp/config"]}
cluster-failing-hook: {lab: cluster, change: failing-hook, result: failed, says: ["Job migrate"]}
cluster-new-ca:
  {lab: cluster, change: new-ca, result: failed, begins: ["SSL certificate problem"]}

# An old connection or an old setting hides each of the first two until a restart.
cluster-connect-revoked:
  {lab: cluster, change: connect-revoked, result: failed,
   says: ["does not survive a boot", "database erp in container postgres no longer grants CONNECT to PUBLIC"]}
cluster-sni-strict:
  {lab: cluster, change: sni-strict, result: failed,
   begins: ["a restart of tools/traefik with the edited ConfigMap tools/traefik"]}
cluster-idle-timeout: {lab: cluster, change: idle-timeout, result: passed}
