schema: 4
root: ../..
production:
  inventory: hosts.ini
  networks: [192.0.2.10, 192.0.2.11, 192.0.2.12]
machines:
  app: {replaces: 192.0.2.10}
  db: {replaces: 192.0.2.11}
  nas: {replaces: 192.0.2.12}
image:
  user: admin
  offers: [borgbackup, libnginx-mod-stream, nginx, openssh-client, postgresql, restic, sqlite3]
ansible: {config: ansible.cfg}
provision:
  - ansible: {inventory: drills/sandbox/inventory.yml, playbook: [site.yml]}
operator: {manualSteps: drills/sandbox/human.yml}
runbook: {path: docs/RECOVERY.md, reading: wide}
probes:
  album: {use: http, url: "http://app/notes"}
  club: {run: "PGPASSWORD=$(cat /safe/club-password) psql -h app -U club -Atc 'SELECT name FROM members LIMIT 1' | grep ."}
settle: 20s
stores:
  rows: {use: postgres, address: "app:5432", database: club, user: club, passwordFile: /safe/club-password, sslmode: disable}
  notes: {use: http, address: "http://app/notes"}
  photos:
    write: {run: 'curl -fsS -X PUT --data-binary @- "http://app/photos/$1"'}
    readAll: {on: app, run: "cd /srv/album/photos && grep -H . [0-9]* | sed 's/:/\\t/'"}
drills:
  DatabaseGone:
    cases:
      - name: dropped
        backup: {on: db, run: sudo -u backup dump-club}
        inject: {on: db, run: sudo -iu postgres dropdb --force club}
        confirm: {on: db, run: "! sudo -iu postgres psql club -c 'SELECT 1'"}
        allowedLoss: [rows]
  BadUpgrade:
    cases:
      - name: payments zeroed
        backup: {on: db, run: sudo -u backup dump-club}
        inject: {on: db, run: "sudo -iu postgres psql club -c 'UPDATE payments SET cents = 0'"}
        confirm: {on: db, run: "sudo -iu postgres psql club -Atc 'SELECT sum(cents) FROM payments' | grep -x 0"}
        allowedLoss: [rows]
        discards: [rows]
  PhotosGone:
    cases:
      - name: folder deleted
        backup: {on: app, run: backup-album daily}
        # A client may write a photo meanwhile.
        inject: {on: app, run: rm -r /srv/album/photos || rm -r /srv/album/photos}
        confirm: {on: app, run: "! test -d /srv/album/photos"}
        allowedLoss: [photos]
      - name: folder emptied
        backup: {on: app, run: backup-album daily}
        inject: {on: app, run: rm /srv/album/photos/*}
        confirm: {on: app, run: "! test -e /srv/album/photos/old-40"}
        allowedLoss: [photos]
  NotesGone:
    cases:
      - name: deleted while stopped
        backup: {on: app, run: backup-album db}
        inject: [{use: unit.kill, target: app, unit: album.service}, {on: app, run: rm -r /srv/album/db}]
        confirm: {on: app, run: "! test -e /srv/album/db/album.db"}
        allowedLoss: [notes]
      - name: deleted while open
        backup: {on: app, run: backup-album db}
        inject: {on: app, run: rm -r /srv/album/db}
        confirm: {on: app, run: "! test -e /srv/album/db/album.db"}
        allowedLoss: [notes]
        discards: [notes]
  NoStart:
    cases:
      - name: no folder in run
        inject: [{on: app, run: rm /etc/tmpfiles.d/album.conf}, {use: machine.restart, target: app}]
        confirm: {use: http, url: "http://app/notes", status: 502}
  PrimaryDead:
    cases:
      - name: power cut
        inject: {use: machine.power-cut, target: db}
        confirm: {use: machine.unreachable, target: db}
        allowedLoss: [rows]
        # The clients reach the other server, and the old primary follows it.
        mayDiffer:
          - "app: port 5432"
          - "app: file /etc/nginx/nginx.conf"
          - "db: file /var/lib/postgresql/*/main/postgresql.auto.conf"
  DiskDead:
    stepTimeout: 5m
    cases:
      - name: destroyed
        backup: {on: app, run: backup-album borg}
        inject: {use: machine.destroy, target: app}
        confirm: {use: machine.unreachable, target: app}
        allowedLoss: [notes, photos]
        # The new machine gets a new SSH key. Borg's key is imported from /safe, and is not exported again.
        mayDiffer:
          - "app: file /root/.ssh/id_ed25519*"
          - "nas: file /srv/borg/.ssh/authorized_keys"
          - "app: file /root/borg-key"
          - "app: folder /root/.config/borg/security"
  ReadOnly:
    cases:
      - name: by a setting
        inject: {on: db, run: "sudo -iu postgres psql -c 'ALTER SYSTEM SET default_transaction_read_only = on' -c 'SELECT pg_reload_conf()'"}
        confirm: {on: db, run: "sudo -iu postgres psql -Atc 'SHOW default_transaction_read_only' | grep -x on"}
