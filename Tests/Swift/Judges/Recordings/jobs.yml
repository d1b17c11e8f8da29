# Changes that harm a scheduled job, or add one that does harm. cases.yml explains the keys.
apply-reminders:
  {lab: books, change: reminders, result: failed, says: ["a job no longer works", "office: job remind: fails now"]}
apply-yearly-backup:
  {lab: books, change: yearly-backup, result: failed,
   says: ["a backup runs too seldom", "up to 365 days pass between two runs, instead of 24 h"]}
apply-night-cleaner:
  {lab: books, change: night-cleaner, result: failed, says: ["after the job `crontab of root: tidy` on office, data is lost"]}
apply-old-files:
  {lab: books, change: old-files, result: failed, says: ["deletes old files in office: /srv/books, such as one of 31 days"]}
apply-ok-counts-files: {lab: books, change: ok-counts-files, result: passed}
apply-table-left-out: {lab: books, change: table-left-out, result: failed, says: ["its dump now leaves out invoices"]}
mariadb-table-left-out:
  {lab: databases, base: with-dump, change: table-left-out, result: failed, says: ["its dump now leaves out pages"]}
mariadb-ok-one-transaction: {lab: databases, base: with-dump, change: ok-one-transaction, result: passed}
keepsakes-archive-keeps-nothing:
  {lab: books, base: with-keepsakes, change: archive-keeps-nothing, result: failed,
   says: ["reports a segment of its WAL as archived, which no machine and no bucket has"]}
keepsakes-new-passphrase:
  {lab: books, base: with-keepsakes, change: new-passphrase, result: unproven, says: ["key in /etc/vault-copy/phrase"]}
keepsakes-ok-unpacked: {lab: books, base: with-keepsakes, change: ok-unpacked-and-compressed, result: passed}
apply-empty-table:
  {lab: books, base: with-drafts, change: empties-drafts, result: unproven,
   says: ["office: table drafts is empty in the lab, but the change adds a unique index, runs DELETE on it"]}
apply-ok-empty-table:
  {lab: books, base: with-drafts, change: ok-drafts-column, result: passed,
   lists: ["table config (books) has a new version in value (row key=version)"]}
