# Everyday commits on a mail server.
post-new-package: {change: new-package, result: passed}
post-misspelt-package: {change: misspelt-package, result: failed, says: ["Debian cannot install the package treee"]}
post-new-secret:
  {change: new-secret, result: unproven, says: ["no value for the variable `secret_relay`", "a stand-in"]}
post-only-a-note: {change: only-a-note, result: unproven, says: ["no changed file can take effect"]}
post-file-placed-by-hand:
  {change: file-placed-by-hand, result: unproven,
   says: ["does not have the file /etc/ssl/by-hand/post.pem", "write a stand-in"]}
post-idle-unit: {base: idle-unit, change: larger-letters, result: passed}
post-caddy-site: {base: caddy, change: caddy-site, result: passed}
post-caddy-text: {base: caddy, change: caddy-text, result: passed}

post-larger-letters: {change: larger-letters, result: passed}
post-mail-refused: {change: mail-refused, result: failed, says: ["mail for admin@post.club.example", "now gives 451"]}
post-open-relay: {change: open-relay, result: failed, says: ["send mail to other domains"]}
post-mailbox-left-behind:
  {change: mailbox-left-behind, result: unproven,
   says: ["post: folder /var/mail still has data, but /etc/dovecot/local.conf no longer names it"]}
post-long-outage: {change: long-outage, result: failed, says: ["port 143 on post was down for 2 min"]}
