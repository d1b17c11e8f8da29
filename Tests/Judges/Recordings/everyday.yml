# Everyday commits and upgrades. `base` names a change that is committed first, and `mayDiffer` has entries for `apply`.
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
