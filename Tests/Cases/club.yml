# Restores and a failover on three machines.
sequence-behind:
  {drill: DatabaseGone, runbook: docs/wrong/01-sequences.md, result: failed,
   says: ["db: sequence members_id_seq is behind: it was at 500"]}
other-owner:
  {drill: DatabaseGone, runbook: docs/wrong/02-owner.md, result: failed,
   says: ["had owner club, has postgres"]}
cron-left-off:
  {drill: DatabaseGone, runbook: docs/wrong/03-cron-left-off.md, result: failed,
   says: ["db: unit cron.service no longer runs"]}
loaded-twice: {drill: DatabaseGone, runbook: docs/wrong/04-loaded-twice.md, result: failed, says: [duplicated]}
load-cut-short:
  {drill: DatabaseGone, runbook: docs/wrong/05-load-cut-short.md, result: failed,
   says: ["db: table members had 500 rows, has "]}
older-dump: {drill: DatabaseGone, runbook: docs/wrong/06-older-dump.md, result: failed, says: [older than the backup]}
other-encoding:
  {drill: DatabaseGone, runbook: docs/wrong/07-encoding.md, result: failed,
   says: ["db: table members has other values of name in 500 of its 500 rows"]}
only-the-incremental-backup:
  drill: PhotosGone
  runbook: docs/wrong/08-only-the-daily.md
  edits:
    "settle:": "data: {app: /srv/album}\nsettle:"
    "folder deleted\n        backup: {on: app, run: ": "folder deleted\n        backup: {on: app, run: backup-album full && "
  result: failed
sqlite-without-its-log:
  {drill: NotesGone, runbook: docs/wrong/11-without-wal.md, result: failed,
   says: [older than the backup]}
two-primaries:
  {drill: PrimaryDead, runbook: docs/wrong/13-two-primaries.md, result: failed,
   says: ["nas: server PostgreSQL was a standby, and is a second primary beside db"]}
until-next-boot: {drill: NoStart, runbook: docs/wrong/12-until-next-boot.md, result: failed}
step-fails: {drill: ReadOnly, runbook: docs/wrong/15-typo-in-psql.md, result: failed, says: [memebers]}
step-missing: {drill: NoStart, runbook: docs/wrong/16-step-missing.md, result: failed, says: [not healthy]}
writes-discarded:
  {drill: BadUpgrade, edits: {"        discards: [rows]\n": ""}, result: failed,
   says: ["newer than the fault, and the case has no `discards: [rows]`"]}

right-database: {drill: DatabaseGone, result: passed}
right-upgrade: {drill: BadUpgrade, result: passed}
right-photos: {drill: PhotosGone, result: passed}
right-notes: {drill: NotesGone, case: deleted while open, result: passed}
right-start: {drill: NoStart, result: passed}
right-failover: {drill: PrimaryDead, result: passed}
right-new-disk: {drill: DiskDead, result: passed}
right-setting: {drill: ReadOnly, result: passed}
