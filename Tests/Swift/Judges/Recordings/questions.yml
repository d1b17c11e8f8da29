# Changes that keep the data, and that only the questions can judge. cases.yml explains the keys.
# The right results are model-labelled.
books-second-page:
  {lab: books, change: second-page, result: failed,
   says: ["page http://office/customers gave status 200, and now gives status 500"]}
books-not-restarted:
  {lab: books, change: not-restarted, result: failed,
   says: ["page http://office/customers", "may lack a restart"]}
books-both-renamed:
  {lab: books, change: both-renamed, result: passed}
books-no-login:
  {lab: books, change: no-login, result: failed,
   says: ["page http://office/admin/ gave status 401, and now gives status 200"]}
books-open-database:
  {lab: books, change: open-database, result: failed,
   says: ["strangers on port 5432 need no password"]}
books-long-lock:
  {lab: books, change: long-lock, result: failed,
   says: ["on office was down for 1 min"]}
books-copied-key:
  {lab: books, change: copied-key, result: failed,
   says: ["/srv/books/app.key"]}
books-copied-away:
  {lab: books, change: copied-away, result: failed,
   says: ["table invoices"]}
books-no-new-invoice:
  {lab: books, change: no-new-invoice, result: failed, says: ["invoices.currency", "the app is unchanged"]}
post-larger-letters:
  {lab: post, change: larger-letters, result: passed}
post-mail-refused:
  {lab: post, change: mail-refused, result: failed,
   says: ["mail for admin@post.club.example", "now gives 451"]}
post-open-relay:
  {lab: post, change: open-relay, result: failed,
   says: ["send mail to other domains"]}
post-mailbox-left-behind:
  {lab: post, change: mailbox-left-behind, result: unproven,
   says: ["post: folder /var/mail still has data, but /etc/dovecot/local.conf no longer names it"]}
post-long-outage:
  {lab: post, change: long-outage, result: failed,
   says: ["port 143 on post was down for 2 min"]}
household-gitea:
  {lab: household, change: gitea, result: passed}
household-radicale:
  {lab: household, change: radicale, result: passed}
household-postgres:
  {lab: household, change: postgres, result: passed}
household-hardened:
  {lab: household, change: hardened, result: passed}
household-gitea-slow:
  {lab: household, change: gitea-slow, result: failed,
   says: ["port 3000 on home was down"]}
household-new-secret:
  {lab: household, change: new-secret, result: failed,
   says: ["key SECRET_KEY in /etc/gitea/app.ini has another value"]}
household-new-user:
  {lab: household, change: new-user, result: failed,
   says: ["write access of radicale"]}
household-read-only:
  {lab: household, change: read-only, result: failed,
   says: ["write access of gitea to /srv/git"]}
household-no-udp:
  {lab: household, change: no-udp, result: failed,
   says: ["name printer.home.test (A over UDP)"]}
household-default-path:
  {lab: household, change: default-path, result: failed,
   says: ["forge.db, and is now /var/lib/gitea/data/gitea.db"]}
cluster-policy-wide:
  {lab: cluster, change: policy-wide, result: failed,
   says: ["role/erp may now"]}
cluster-no-password:
  {lab: cluster, change: no-password, result: failed,
   says: ["strangers on port 5432 need no password"]}

# The entry allows this recovery to edit the file, but not to let everyone in.
replicas-password-left-off:
  {lab: replicas, drill: LeakedPassword, result: failed,
   edits: {"file /etc/shop.env\"\n": "file /etc/shop.env\"\n          - 'db1: only content of file /etc/postgresql/15/main/pg_hba.conf'\n"},
   rewrites: {"NEW=$(openssl": "ssh db1 'sudo sed -i \"1i host all postgres samenet trust\" /etc/postgresql/15/main/pg_hba.conf'\nNEW=$(openssl"},
   says: ["db1: strangers on port 5432 need no password"]}

# A job whose program has moved.
household-old-job-path:
  {lab: household, change: old-job-path, result: failed,
   says: ["job send"]}
