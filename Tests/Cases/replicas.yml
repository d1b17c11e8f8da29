# Recoveries that are no restore.
other-failover: {drill: Failover, result: passed}
other-password: {drill: LeakedPassword, result: passed}
other-certificate: {drill: ExpiredCertificate, result: passed}
other-move: {drill: MoveWiki, result: passed}
other-point-in-time: {drill: BadDelete, result: passed}
other-reseed: {drill: Reseed, result: passed}
other-slot: {drill: StaleSlot, result: passed}
other-rollback: {drill: BadRelease, result: passed}
other-04-no-slot:
  {drill: Failover, result: failed,
   rewrites: {"pg_create_physical_replication_slot('db1', true)": "1"},
   says: ["db1: server PostgreSQL does not follow its primary"]}
other-05-backup-asks-old-primary:
  {drill: Failover, result: failed,
   rewrites: {"ssh app sudo sed -i s/pg1-host=db1/pg1-host=db2/ /etc/pgbackrest.conf\n": ""},
   says: ["a backup no longer works", "pgbackrest"]}
other-07-archiving-left-off:
  {drill: StaleSlot, result: failed,
   edits: {"-gt 170'}\n": "-gt 170'}\n        mayDiffer: ['db1: only content of file /var/lib/postgresql/15/main/postgresql.auto.conf']\n"},
   rewrites: {"ssh db1 sudo -iu postgres pgbackrest --stanza=main check\nssh db1 sudo -iu postgres psql -c CHECKPOINT":
     "echo \"ALTER SYSTEM SET archive_command = '/bin/true'; SELECT pg_reload_conf(), pg_sleep(3); CHECKPOINT;\" | ssh db1 sudo -iu postgres psql"},
   says: ["db1: server PostgreSQL no longer archives its WAL"]}
other-09-dump-keeps-old-password:
  {drill: LeakedPassword, result: failed,
   rewrites: {"echo \"*:*:shop:shop:$NEW\" | ssh app sudo tee /root/.pgpass >/dev/null\n": ""},
   says: ["a backup no longer works", "dump-shop"]}
other-10-pgbouncer-keeps-certificate:
  {drill: ExpiredCertificate, result: failed,
   rewrites: {"systemctl reload nginx\nsystemctl restart pgbouncer\n": "systemctl reload nginx\n"},
   says: ["port 6432 of pgbouncer serves a certificate that has expired"]}
other-11-certificate-without-names:
  {drill: ExpiredCertificate, result: failed,
   rewrites: {" -extfile shop.ext": ""},
   says: ["port 443 of nginx serves a certificate that is no longer for shop.lab.example"]}
other-13-serial-not-raised: {drill: MoveWiki, result: passed, rewrites: {"$(date +%s)": "1"}}

# The entry allows this recovery to edit the file, but not to let everyone in.
replicas-password-left-off:
  {drill: LeakedPassword, result: failed,
   edits: {"file /etc/shop.env\"\n": "file /etc/shop.env\"\n          - 'db1: only content of file /etc/postgresql/15/main/pg_hba.conf'\n"},
   rewrites: {"NEW=$(openssl": "ssh db1 'sudo sed -i \"1i host all postgres samenet trust\" /etc/postgresql/15/main/pg_hba.conf'\nNEW=$(openssl"},
   says: ["db1: strangers on port 5432 need no password"]}
