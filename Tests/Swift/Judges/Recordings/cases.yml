# The cases that ReplayTests.swift judges again. `make recordings` runs each in a lab, and saves it beside this file.
#
#   lab        a folder of Tests/Labs/verdicts; a case without one was recorded by hand
#   drill      its first case runs, unless `case` names another
#   change     instead of a drill, an entry of Tests/Labs/verdicts/office_changes.py that is applied
#   runbook    followed in place of the lab's own
#   edits      changes of the manifest, as old text and new text; SOON is a time between `after` and the case
#   rewrites   the same for RECOVERY.md
#   aftermath  an entry of Tests/Labs/verdicts/aftermath.py, which edits the runbook of `cluster`
#   learns     the surveys of its quiet runs are saved too, and the replay learns the masks from them
#   after      a drill that runs first, and leaves its quiet runs in the cache
#   variables  set for the run
#   lists      words that the effects of a change must have
#   result     the verdict that is right, and in `says` the words that its reason must have

sequence-behind:
  {lab: club, drill: DatabaseGone, runbook: docs/wrong/01-sequences.md, result: failed,
   says: ["db: sequence members_id_seq is behind: it was at 500"]}
other-owner:
  {lab: club, drill: DatabaseGone, runbook: docs/wrong/02-owner.md, result: failed,
   says: ["had owner club, has postgres"]}
cron-left-off:
  {lab: club, drill: DatabaseGone, runbook: docs/wrong/03-cron-left-off.md, result: failed,
   says: ["db: unit cron.service no longer runs"]}
loaded-twice:
  {lab: club, drill: DatabaseGone, runbook: docs/wrong/04-loaded-twice.md, result: failed,
   says: [duplicated]}
load-cut-short:
  {lab: club, drill: DatabaseGone, runbook: docs/wrong/05-load-cut-short.md, result: failed,
   says: ["db: table members had 500 rows, has "]}
older-dump:
  {lab: club, drill: DatabaseGone, runbook: docs/wrong/06-older-dump.md, result: failed,
   says: [older than the backup]}
other-encoding:
  {lab: club, drill: DatabaseGone, runbook: docs/wrong/07-encoding.md, result: failed,
   says: ["db: table members has other values of name in 500 of its 500 rows"]}
only-the-incremental-backup:
  lab: club
  drill: PhotosGone
  runbook: docs/wrong/08-only-the-daily.md
  edits:
    "settle:": "data: {app: /srv/album}\nsettle:"
    "folder deleted\n        backup: {on: app, run: ": "folder deleted\n        backup: {on: app, run: backup-album full && "
  result: failed
sqlite-without-its-log:
  {lab: club, drill: NotesGone, runbook: docs/wrong/11-without-wal.md, result: failed,
   says: [older than the backup]}
two-primaries:
  {lab: club, drill: PrimaryDead, runbook: docs/wrong/13-two-primaries.md, result: failed,
   says: ["nas: server PostgreSQL was a standby, and is a second primary beside db"]}
until-next-boot:
  {lab: club, drill: NoStart, runbook: docs/wrong/12-until-next-boot.md, result: failed}
step-fails:
  {lab: club, drill: ReadOnly, runbook: docs/wrong/15-typo-in-psql.md, result: failed, says: [memebers]}
step-missing:
  {lab: club, drill: NoStart, runbook: docs/wrong/16-step-missing.md, result: failed, says: [not healthy]}
writes-discarded:
  {lab: club, drill: BadUpgrade, edits: {"        discards: [rows]\n": ""}, result: failed,
   says: ["newer than the fault, and the case has no `discards: [rows]`"]}
log-not-seen:
  {lab: hit, drill: Restore, result: unproven, says: ["box: folder /var/lib/diary/wal was destroyed or changed"]}
new-key:
  {lab: hit, drill: NewKey, result: failed, says: ["box: file /etc/diary/key has different content"]}

right-database: {lab: club, drill: DatabaseGone, result: passed}
right-upgrade: {lab: club, drill: BadUpgrade, result: passed}
right-photos: {lab: club, drill: PhotosGone, result: passed}
right-notes: {lab: club, drill: NotesGone, case: deleted while open, result: passed}
right-start: {lab: club, drill: NoStart, result: passed}
right-failover: {lab: club, drill: PrimaryDead, result: passed}
right-new-disk: {lab: club, drill: DiskDead, result: passed}
right-setting: {lab: club, drill: ReadOnly, result: passed}

ldap-export-cut-short:
  {lab: home, drill: RestoreOpenLDAP, runbook: docs/wrong/01-ldap-export-cut-short.md, result: failed,
   says: ["dump of OpenLDAP, entries of dc=home,dc=example had 622 records, has 500"]}
dns-without-journal:
  {lab: home, drill: RestoreBIND, runbook: docs/wrong/03-dns-without-journal.md, result: failed,
   says: ["dump of BIND, zone home.example had 110 records, has 107"]}
mqtt-not-saved:
  {lab: home, drill: RestoreMosquitto, runbook: docs/wrong/05-mqtt-not-saved.md, result: failed,
   says: ["dump of Mosquitto, retained messages had 156 records, has 153"]}
mqtt-owned-by-root:
  {lab: home, drill: RestoreMosquitto, runbook: docs/wrong/06-mqtt-owned-by-root.md, result: failed,
   says: ["had owner mosquitto:mosquitto, has root:root"]}
influx-portable:
  {lab: home, drill: RestoreInfluxDB, runbook: docs/wrong/07-influx-portable.md, result: failed,
   says: ["dump of InfluxDB, continuous queries had 1 record, has 0"]}
samba-without-users:
  {lab: home, drill: RestoreSamba, runbook: docs/wrong/09-samba-without-users.md, result: failed,
   says: ["dump of Samba, users had 3 records, has 0"]}
postgres-archive-off:
  {lab: home, drill: RestorePostgreSQL, runbook: docs/wrong/11-postgres-archive-off.md, result: failed,
   says: ["postgresql.auto.conf"]}
mail-without-queue:
  {lab: home, drill: RestorePostfix, runbook: docs/wrong/12-mail-without-queue.md, result: failed,
   says: ["dump of Postfix, waiting messages had 12 records, has 0"]}

right-bind: {lab: home, drill: RestoreBIND, result: passed}
right-influxdb: {lab: home, drill: RestoreInfluxDB, result: passed}
right-mosquitto: {lab: home, drill: RestoreMosquitto, result: passed}
right-openldap: {lab: home, drill: RestoreOpenLDAP, result: passed}
right-postfix: {lab: home, drill: RestorePostfix, result: passed}
# `right-postgresql` without its tables, which were taken out of the record by hand.
restore-of-nothing: {result: unproven, says: ["no old data was restored", "home: database budget"]}
right-postgresql: {lab: home, drill: RestorePostgreSQL, result: passed}
right-radicale: {lab: home, drill: RestoreRadicale, result: passed}
right-samba: {lab: home, drill: RestoreSamba, result: passed}

file-left-out: {lab: one-verdict, drill: Partial, result: failed, says: ["box: file /srv/docs/old is gone"]}
file-left-out-after-archive:
  {lab: one-verdict, drill: Partial, after: Archive, result: failed, says: ["box: file /srv/docs/old is gone"]}
account-without-password:
  {lab: one-verdict, drill: Account, result: failed, says: ["no longer has ann in group adm"]}
junk-in-a-packages-file:
  {lab: one-verdict, drill: Conffile, result: failed, says: ["box: file /etc/logrotate.conf has different content"]}
certificate-left-out:
  {lab: one-verdict, drill: Certificate, result: failed, says: ["box: file /etc/ssl/certs/shop.pem is gone"]}
no-names:
  {lab: one-verdict, drill: NoNames, result: failed, says: ["has other values of name in 500 of its 500 rows"]}
no-balances:
  {lab: one-verdict, drill: NoBalances, result: failed, says: ["has other values of balance in 499 of its 500 rows"]}
no-balances-among-random-rows:
  lab: one-verdict
  drill: NoBalances
  edits: &random-row {"where id = 1": "where id = (select 1 + abs(random() % 500))"}
  result: failed
  says: [has other values of balance]
no-devices:
  {lab: one-verdict, drill: NoDevices, result: failed,
   says: ["state.json has lost or changed 100 of its 102 keys and values"]}
request-not-repeated:
  {lab: one-verdict, drill: Post, result: failed, says: ["the likely cause is the request at RECOVERY.md:"]}
request-erases-names:
  lab: one-verdict
  drill: Get
  edits: {"name = name || '!' where id = 7": "name = null"}
  learns: true
  result: failed
  says: [has other values of name in 500 of its 500 rows, which may change no more than 20 cells]
no-balances-after-a-nightly-job:
  lab: one-verdict
  drill: NoBalances
  edits: {"where id = 1": "where id = 1 or unixepoch() < SOON"}
  after: Till
  learns: true
  result: unproven
  says: [500 of its 500 rows differ in balance]
no-balances-in-a-slow-case:
  lab: one-verdict
  drill: NoBalances
  edits:
    enable --now till: enable --now till tick
    "sleep 40; do date >/var/lib/tick/stamp": "sleep 50; do till-sql 'update account set balance = balance + 1'"
    "  NoBalances:\n": "  NoBalances:\n    stepTimeout: 3m\n"
  rewrites: {"## No balances\n": "## No balances\n\n```sh\nsleep 30\n```\n"}
  learns: true
  result: unproven
  says: [500 of its 500 rows differ in balance]

right-request: {lab: one-verdict, drill: Get, result: passed}
right-archive: {lab: one-verdict, drill: Archive, result: passed}
right-slow: {lab: one-verdict, drill: Slow, edits: {"enable --now till": "enable --now tick"}, result: passed}
right-slow-in-one-sandbox:
  lab: one-verdict
  drill: Slow
  # With another text, it shares no quiet run with the case above.
  edits: {"enable --now till": "enable --now tick.service"}
  variables: {DRILL_SANDBOXES: "1"}
  result: passed
right-system: {lab: one-verdict, drill: System, result: passed}
right-till: {lab: one-verdict, drill: Till, result: passed}
right-random-rows: {lab: one-verdict, drill: Till, edits: *random-row, result: passed}
right-meter: {lab: one-verdict, drill: Meter, result: passed}

apply-drop-and-add:
  {lab: office, change: drop-and-add, result: failed,
   says: ["office: column customers.phone: dropped with 200 values"]}
apply-cascade:
  {lab: office, change: cascade, result: failed,
   says: ["table customers (books): 50 of 200 rows are gone", "table invoices (books): 500 of 2,000 rows are gone"]}
apply-new-key:
  {lab: office, change: new-key, result: failed,
   says: ["office: /srv/books/app.key: overwritten"]}
apply-empty-dump:
  {lab: office, change: empty-dump, result: failed,
   says: ["office: database books: no longer saved, since backup-books succeeds without reading it"]}
apply-cron-replaced:
  {lab: office, change: cron-replaced, result: failed,
   says: ["/srv/books: no longer saved", "database books: no longer saved, since backup-books is no longer scheduled"]}
apply-next-boot:
  {lab: office, change: next-boot, result: failed,
   says: ["the change does not survive a boot: unit nginx.service", "gzip_level"]}
apply-new-path:
  {lab: office, change: new-path, result: failed,
   says: ["folder /srv/books/scans: is left behind", "/srv/books/documents"]}
apply-empty-column:
  {lab: office, change: empty-column, result: failed,
   says: ["office: column customers.fax: dropped"]}
apply-wrong-port:
  {lab: office, change: wrong-port, result: failed,
   says: ["books on office"]}
apply-locked-out:
  {lab: office, change: locked-out, result: failed,
   says: ["login with sudo no longer works on office"]}
apply-other-playbook:
  {lab: office, change: other-playbook, result: unproven,
   says: ["clean-up.yml (no step of `provision` has read it)"]}
apply-no-host:
  {lab: office, change: no-host, result: unproven,
   says: ["site.yml: its play matches no host"]}
apply-renamed-column:
  {lab: office, change: renamed-column, result: passed}
apply-new-column:
  {lab: office, change: new-column, result: passed}
apply-new-release:
  {lab: office, change: new-release, result: passed}
apply-no-way-back:
  {lab: office, change: no-way-back, result: passed}
apply-moved-with-content:
  {lab: office, change: moved-with-content, result: passed}
apply-moved-backup:
  {lab: office, change: moved-backup, result: passed}

# Recoveries that are no restore.
other-failover: {lab: replicas, drill: Failover, result: passed}
other-password: {lab: replicas, drill: LeakedPassword, result: passed}
other-certificate: {lab: replicas, drill: ExpiredCertificate, result: passed}
other-move: {lab: replicas, drill: MoveWiki, result: passed}
other-point-in-time: {lab: replicas, drill: BadDelete, result: passed}
other-reseed: {lab: replicas, drill: Reseed, result: passed}
other-slot: {lab: replicas, drill: StaleSlot, result: passed}
other-rollback: {lab: replicas, drill: BadRelease, result: passed}
other-04-no-slot:
  {lab: replicas, drill: Failover, result: failed,
   rewrites: {"pg_create_physical_replication_slot('db1', true)": "1"},
   says: ["db1: server PostgreSQL does not follow its primary"]}
other-05-backup-asks-old-primary:
  {lab: replicas, drill: Failover, result: failed,
   rewrites: {"ssh app sudo sed -i s/pg1-host=db1/pg1-host=db2/ /etc/pgbackrest.conf\n": ""},
   says: ["a backup no longer works", "pgbackrest"]}
other-07-archiving-left-off:
  {lab: replicas, drill: StaleSlot, result: failed,
   edits: {"-gt 170'}\n": "-gt 170'}\n        mayDiffer: ['db1: only content of file /var/lib/postgresql/15/main/postgresql.auto.conf']\n"},
   rewrites: {"ssh db1 sudo -iu postgres pgbackrest --stanza=main check\nssh db1 sudo -iu postgres psql -c CHECKPOINT":
     "echo \"ALTER SYSTEM SET archive_command = '/bin/true'; SELECT pg_reload_conf(), pg_sleep(3); CHECKPOINT;\" | ssh db1 sudo -iu postgres psql"},
   says: ["db1: server PostgreSQL no longer archives its WAL"]}
other-09-dump-keeps-old-password:
  {lab: replicas, drill: LeakedPassword, result: failed,
   rewrites: {"echo \"*:*:shop:shop:$NEW\" | ssh app sudo tee /root/.pgpass >/dev/null\n": ""},
   says: ["a backup no longer works", "dump-shop"]}
other-10-pgbouncer-keeps-certificate:
  {lab: replicas, drill: ExpiredCertificate, result: failed,
   rewrites: {"systemctl reload nginx\nsystemctl restart pgbouncer\n": "systemctl reload nginx\n"},
   says: ["port 6432 of pgbouncer serves a certificate that has expired"]}
other-11-certificate-without-names:
  {lab: replicas, drill: ExpiredCertificate, result: failed,
   rewrites: {" -extfile shop.ext": ""},
   says: ["port 443 of nginx serves a certificate that is no longer for shop.lab.example"]}
other-13-serial-not-raised:
  {lab: replicas, drill: MoveWiki, result: passed,
   rewrites: {"$(date +%s)": "1"}}
