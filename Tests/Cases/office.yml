# These changes have many edits, and so one lab checks much. Lost data and a dead unit end a case early.
office-many-losses:
  {live: true, change: [cascade, drop-and-add, new-key, new-path], result: failed,
   lists: ["500 of 2,000 rows are gone", "customers.phone", "/srv/books/app.key", "is left behind"]}
office-many-early-harms:
  {live: true, change: [dying-unit, locked-out], result: failed,
   lists: ["unit index.service has died: ModuleNotFoundError", "login with sudo no longer works on office"]}
office-many-late-harms:
  {live: true, result: failed,
   change: [second-page, no-new-invoice, shorter-lock, open-database, reminders, table-left-out, yearly-backup, old-files],
   lists: ["and now gives status 500", "invoices.currency", "a plain restart of the base costs", "port 80 on office was down",
           "strangers on port 5432 need no password",
           "job remind", "its dump now leaves out invoices", "up to 365 days pass", "deletes old files"]}
office-many-harmless:
  {live: true, change: [new-column, new-release, new-title, new-package, moved-backup, ok-counts-files], result: passed,
   lists: ["customers.email", "package tree"]}
office-restored: {live: true, drill: RestoreTheBooks, result: passed}

apply-drop-and-add:
  {change: drop-and-add, result: failed,
   says: ["office: column customers.phone: dropped with 200 values"]}
apply-cascade:
  {change: cascade, result: failed,
   says: ["table customers (books): 50 of 200 rows are gone", "table invoices (books): 500 of 2,000 rows are gone"]}
apply-new-key: {change: new-key, result: failed, says: ["office: /srv/books/app.key: overwritten"]}
apply-empty-dump:
  {change: empty-dump, result: failed,
   says: ["office: database books: no longer saved, since backup-books succeeds without reading it"]}
apply-cron-replaced:
  {change: cron-replaced, result: failed,
   says: ["/srv/books: no longer saved", "database books: no longer saved, since backup-books is no longer scheduled"]}
apply-next-boot:
  {live: true, change: next-boot, result: failed,
   says: ["the change does not survive a boot: unit nginx.service", "gzip_level"]}
apply-new-path:
  {change: new-path, result: failed,
   says: ["folder /srv/books/scans: is left behind", "/srv/books/documents"]}
apply-empty-column: {change: empty-column, result: failed, says: ["office: column customers.fax: dropped"]}
apply-wrong-port: {change: wrong-port, result: failed, says: ["books on office"]}
apply-locked-out: {change: locked-out, result: failed, says: ["login with sudo no longer works on office"]}
apply-other-playbook:
  {change: other-playbook, result: unproven,
   says: ["clean-up.yml (no step of `provision` has read it)"]}
apply-no-host: {change: no-host, result: unproven, says: ["site.yml: its play matches no host"]}
apply-renamed-column: {change: both-renamed, result: passed}
apply-new-column: {change: new-column, result: passed}
apply-new-release: {change: new-release, result: passed}
apply-no-way-back: {change: no-way-back, result: passed}
apply-moved-with-content: {change: moved-with-content, result: passed}
apply-moved-backup: {change: moved-backup, result: passed}

# Changes that harm a scheduled job, or add one that does harm.
apply-reminders: {change: reminders, result: failed, says: ["a job no longer works", "office: job remind: fails now"]}
apply-yearly-backup:
  {change: yearly-backup, result: failed,
   says: ["a backup runs too seldom", "up to 365 days pass between two runs, instead of 24 h"]}
apply-night-cleaner:
  {change: night-cleaner, result: failed, says: ["after the job `crontab of root: tidy` on office, data is lost"]}
apply-old-files:
  {change: old-files, result: failed, says: ["deletes old files in office: /srv/books, such as one of 31 days"]}
apply-ok-counts-files: {change: ok-counts-files, result: passed}
apply-table-left-out: {change: table-left-out, result: failed, says: ["its dump now leaves out invoices"]}

keepsakes-archive-keeps-nothing:
  {base: with-keepsakes, change: archive-keeps-nothing, result: failed,
   says: ["reports a segment of its WAL as archived, which no machine and no bucket has"]}
keepsakes-new-passphrase:
  {base: with-keepsakes, change: new-passphrase, result: unproven, says: ["key in /etc/vault-copy/phrase"]}
keepsakes-ok-unpacked: {base: with-keepsakes, change: ok-unpacked-and-compressed, result: passed}
apply-empty-table:
  {base: with-drafts, change: empties-drafts, result: unproven,
   says: ["office: table drafts is empty in the lab, but the change adds a unique index, runs DELETE on it"]}
apply-ok-empty-table:
  {base: with-drafts, change: ok-drafts-column, result: passed,
   lists: ["table config (books) has a new version in value (row key=version)"]}

# Changes that keep the data, and that only the questions can judge.
books-second-page:
  {change: second-page, result: failed,
   says: ["page http://office/customers gave status 200, and now gives status 500"]}
books-not-restarted:
  {change: not-restarted, result: failed,
   says: ["page http://office/customers", "may lack a restart"]}
books-both-renamed: {change: both-renamed, result: passed}
books-no-login:
  {change: no-login, result: failed,
   says: ["page http://office/admin/ gave status 401, and now gives status 200"]}
books-open-database: {change: open-database, result: failed, says: ["strangers on port 5432 need no password"]}
books-long-lock: {change: long-lock, result: failed, says: ["on office was down for 1 min"]}
books-copied-key: {change: copied-key, result: failed, says: ["/srv/books/app.key"]}
books-copied-away: {change: copied-away, result: failed, says: ["table invoices"]}
books-no-new-invoice: {change: no-new-invoice, result: failed, says: ["invoices.currency", "the app is unchanged"]}
