# A home server with eight programs, as the two runs of `drillctl init` have described it.
schema: 4
root: ../..  # Paths start at the top of the repository. A sandbox sees all of it that git does not ignore.

# What no sandbox may reach. An address here that is no machine's, such as a virtual one, gets a free one of the sandbox.
production:
  inventory: hosts.ini  # After a change: drillctl init --refresh
  networks: [192.0.2.10]
  names: []

# They get the addresses 10.77.0.1, .2 and so on. Names of production among their aliases lead to them,
# and the address that a machine replaces is replaced in the sandbox's copy of your files.
# Remove those that you do not drill, and run `drillctl init --refresh`.
machines:
  home: {replaces: 192.0.2.10}

image:
  debian: bookworm  # If you change it, change parity.yml too.
  user: admin
  # Debian packages that apt finds in the sandbox. They are installed where and when a play does so.
  offers: [bind9, bind9-dnsutils, influxdb, influxdb-client, ldap-utils, mosquitto, mosquitto-clients, pgbackrest, postfix, postgresql, radicale, samba, slapd, smbclient, tdb-tools]

# Plays reach nothing outside the sandbox, unless you list it here.
# downloads:
#   hosts: [apt, github, pypi.org, files.pythonhosted.org]

ansible:
  version: 2.19.15  # Of ansible-core. Without it the host's is used.
  pip: []  # Python packages that your plays need on the operator's side.
  config: ansible.cfg
  # requirements: requirements.yml

provision:
  - ansible:
      inventory: drills/sandbox/inventory.yml
      playbook: [01-packages.yml, 02-apps.yml]
      # vars: drills/sandbox/stand-ins.yml  # Values in place of the secrets that Ansible Vault holds.

runbook:
  path: docs/RECOVERY.md
  reading: wide  # Whatever a person would type is a step, and not only fences marked `sh`.

# The lab is healthy when all of these exit with 0. They run on the operator's side, or with `on:` on a machine.
probes:
  influxdb on home: {on: home, run: 'systemctl is-active influxdb'}
  mosquitto on home: {on: home, run: 'systemctl is-active mosquitto'}
  named on home: {on: home, run: 'systemctl is-active named'}
  postgresql@15-main on home: {on: home, run: 'systemctl is-active postgresql@15-main'}
  radicale on home: {on: home, run: 'systemctl is-active radicale'}
  smbd on home: {on: home, run: 'systemctl is-active smbd'}
  port 445 on home: {on: home, run: 'ss -Hltn sport = :445 | grep LISTEN'}
  port 389 on home: {on: home, run: 'ss -Hltn sport = :389 | grep LISTEN'}
  port 1883 on home: {on: home, run: 'ss -Hltn sport = :1883 | grep LISTEN'}
  port 5232 on home: {on: home, run: 'curl -fsS -m 5 -o /dev/null http://localhost:5232/'}
  port 5432 on home: {on: home, run: 'ss -Hltn sport = :5432 | grep LISTEN'}
  port 53 on home: {on: home, run: 'ss -Hltn sport = :53 | grep LISTEN'}
  port 8088 on home: {on: home, run: 'ss -Hltn sport = :8088 | grep LISTEN'}
  port 25 on home: {on: home, run: 'ss -Hltn sport = :25 | grep LISTEN'}
  port 953 on home: {on: home, run: 'ss -Hltn sport = :953 | grep LISTEN'}
  port 8086 on home: {on: home, run: 'ss -Hltn sport = :8086 | grep LISTEN'}

# Clients write numbered records to each store throughout a drill, and read them back at its end. For example:
#   uploads: {use: folder, on: home, path: /srv/uploads}
stores:
  budget: {use: postgres, on: home, database: budget}

# RECOVERY_MAP.md says which section each drill follows, and repeats the names of its cases.
drills:
  PowerCut:
    cases:
      - name: 'all machines'
        inject: {use: machine.power-cut, target: all}
        confirm: {use: machine.unreachable, target: all}
  RestoreOpenLDAP:
    cases:
      - name: 'data deleted'
        # The section reads /var/backups/home/ldap-data.ldif, which this job writes.
        backup: {on: home, run: 'runuser -l root -s /bin/sh -c ''/usr/local/bin/backup ldap'''}
        # The section restores /etc/ldap/slapd.d, /var/lib/ldap/data.mdb, /var/lib/ldap/lock.mdb, and starts slapd.
        inject: {on: home, run: 'systemctl stop slapd; rm -f /var/lib/ldap/data.mdb /var/lib/ldap/lock.mdb; find /etc/ldap/slapd.d -mindepth 1 -delete'}
        # No file with data is left.
        confirm: {on: home, run: 'test -z "$(find /etc/ldap/slapd.d /var/lib/ldap/data.mdb /var/lib/ldap/lock.mdb -type f -size +0 2>/dev/null)"'}
  RestoreBIND:
    cases:
      - name: 'data deleted'
        # The section reads /var/backups/home/dns.tar, which this job writes.
        backup: {on: home, run: 'runuser -l root -s /bin/sh -c ''/usr/local/bin/backup dns'''}
        # The section restores /var/lib/bind/home.example.zone, /var/lib/bind/home.example.zone.jnl, and starts named.
        inject: {on: home, run: 'systemctl stop named; rm -f /var/lib/bind/home.example.zone /var/lib/bind/home.example.zone.jnl'}
        # No file with data is left.
        confirm: {on: home, run: 'test -z "$(find /var/lib/bind/home.example.zone /var/lib/bind/home.example.zone.jnl -type f -size +0 2>/dev/null)"'}
  RestoreMosquitto:
    cases:
      - name: 'data deleted'
        # The section reads /var/backups/home/mosquitto.db, which this job writes.
        backup: {on: home, run: 'runuser -l root -s /bin/sh -c ''/usr/local/bin/backup mqtt'''}
        # The section restores /var/lib/mosquitto/mosquitto.db, and starts mosquitto.
        inject: {on: home, run: 'systemctl stop mosquitto; rm -f /var/lib/mosquitto/mosquitto.db'}
        # No file with data is left.
        confirm: {on: home, run: 'test -z "$(find /var/lib/mosquitto/mosquitto.db -type f -size +0 2>/dev/null)"'}
  RestoreInfluxDB:
    cases:
      - name: 'data deleted'
        # The section reads /var/backups/home/influx/sensors.autogen.00004.00, which this job writes.
        backup: {on: home, run: 'runuser -l root -s /bin/sh -c ''/usr/local/bin/backup influx'''}
        # The section restores /var/lib/influxdb/data, /var/lib/influxdb/meta, /var/lib/influxdb/wal, and starts influxdb.
        inject: {on: home, run: 'systemctl stop influxdb; find /var/lib/influxdb/data /var/lib/influxdb/meta /var/lib/influxdb/wal -mindepth 1 -delete'}
        # No file with data is left.
        confirm: {on: home, run: 'test -z "$(find /var/lib/influxdb/data /var/lib/influxdb/meta /var/lib/influxdb/wal -type f -size +0 2>/dev/null)"'}
  RestoreSamba:
    cases:
      - name: 'data deleted'
        # The section reads /var/backups/home/samba.tar, which this job writes.
        backup: {on: home, run: 'runuser -l root -s /bin/sh -c ''/usr/local/bin/backup samba'''}
        # The section restores files in /var/lib/samba, files in /var/lib/samba/private, and starts smbd.
        inject: {on: home, run: 'systemctl stop smbd; rm -f /var/lib/samba/account_policy.tdb /var/lib/samba/group_mapping.tdb /var/lib/samba/private/passdb.tdb /var/lib/samba/private/secrets.tdb /var/lib/samba/registry.tdb /var/lib/samba/share_info.tdb'}
        # No file with data is left.
        confirm: {on: home, run: 'test -z "$(find /var/lib/samba/account_policy.tdb /var/lib/samba/group_mapping.tdb /var/lib/samba/private/passdb.tdb /var/lib/samba/private/secrets.tdb /var/lib/samba/registry.tdb /var/lib/samba/share_info.tdb -type f -size +0 2>/dev/null)"'}
  RestorePostgreSQL:
    cases:
      - name: 'data deleted'
        # The section reads /var/lib/pgbackrest/backup/main/backup.info, which this job writes.
        backup: {on: home, run: 'runuser -l root -s /bin/sh -c ''/usr/local/bin/backup postgres'''}
        # The section restores /var/lib/postgresql/15/main, and starts postgresql@15-main.
        inject: {on: home, run: 'systemctl stop postgresql@15-main; find /var/lib/postgresql/15/main -mindepth 1 -delete'}
        # No file with data is left.
        confirm: {on: home, run: 'test -z "$(find /var/lib/postgresql/15/main -type f -size +0 2>/dev/null)"'}
        # Writes since the backup are lost. Put the time between your backups into RECOVERY_MAP.md.
        allowedLoss: [budget]
  RestorePostfix:
    cases:
      - name: 'data deleted'
        # The section reads /var/backups/home/mail.tar, which this job writes.
        backup: {on: home, run: 'runuser -l root -s /bin/sh -c ''/usr/local/bin/backup mail'''}
        # The section restores files in /var/lib, files in /etc/postfix, files in /var/spool/postfix, and starts postfix@-.
        inject: {on: home, run: 'systemctl stop postfix@-; rm -f /etc/postfix/dynamicmaps.cf /etc/postfix/main.cf /etc/postfix/main.cf.proto /etc/postfix/makedefs.out /etc/postfix/master.cf /etc/postfix/master.cf.proto; find /var/lib/postfix /var/spool/postfix/active /var/spool/postfix/bounce /var/spool/postfix/defer /var/spool/postfix/deferred /var/spool/postfix/flush /var/spool/postfix/hold /var/spool/postfix/incoming /var/spool/postfix/maildrop /var/spool/postfix/pid /var/spool/postfix/trace -mindepth 1 -delete'}
        # No file with data is left.
        confirm: {on: home, run: 'test -z "$(find /var/lib/postfix /etc/postfix/dynamicmaps.cf /etc/postfix/main.cf /etc/postfix/main.cf.proto /etc/postfix/makedefs.out /etc/postfix/master.cf /etc/postfix/master.cf.proto /var/spool/postfix/active /var/spool/postfix/bounce /var/spool/postfix/defer /var/spool/postfix/deferred /var/spool/postfix/flush /var/spool/postfix/hold /var/spool/postfix/incoming /var/spool/postfix/maildrop /var/spool/postfix/pid /var/spool/postfix/trace -type f -size +0 2>/dev/null)"'}
  RestoreRadicale:
    cases:
      - name: 'data deleted'
        # The section reads /var/backups/home/calendar.tar, which this job writes.
        backup: {on: home, run: 'runuser -l root -s /bin/sh -c ''/usr/local/bin/backup calendar'''}
        # The section restores /var/lib/radicale, and starts radicale.
        inject: {on: home, run: 'systemctl stop radicale; find /var/lib/radicale -mindepth 1 -delete'}
        # No file with data is left.
        confirm: {on: home, run: 'test -z "$(find /var/lib/radicale -type f -size +0 2>/dev/null)"'}
  InfluxdbCrashes:
    cases:
      - name: killed
        inject: {use: unit.kill, target: home, unit: influxdb}
        confirm: {on: home, run: 'systemctl show --value --property=NRestarts influxdb | grep -vx 0', history: true}
        healsItself: it has a restart policy
