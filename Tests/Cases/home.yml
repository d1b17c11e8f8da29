# The export came from a search, which ended at the size limit and saw no passwords.
ldap-export-cut-short:
  {drill: RestoreOpenLDAP, result: failed,
   rewrites: {"slapadd -q -F /etc/ldap/slapd.d -n 1 -l /var/backups/home/ldap-data.ldif": "zcat /var/backups/home/naive/ldap.ldif.gz | slapadd -q -F /etc/ldap/slapd.d -n 1"},
   says: ["dump of OpenLDAP, entries of dc=home,dc=example had 622 records, has 500"]}
# The zone's file was copied while the newest names were only in the journal.
dns-without-journal:
  {drill: RestoreBIND, result: failed,
   rewrites: {"home/dns.tar": "home/dns.tar --exclude '*.jnl'\ncp -p /var/backups/home/naive/home.example.zone /var/lib/bind/"},
   says: ["dump of BIND, zone home.example had 110 records, has 107"]}
# The file was copied while the newest messages were only in memory.
mqtt-not-saved:
  {drill: RestoreMosquitto, result: failed,
   rewrites: {"home/mosquitto.db": "home/naive/mosquitto.db"},
   says: ["dump of Mosquitto, retained messages had 156 records, has 153"]}
# The file comes back as root's, so the broker starts empty.
mqtt-owned-by-root:
  {drill: RestoreMosquitto, result: failed,
   rewrites: {"cp -p /var/backups/home/mosquitto.db": "install -m 600 /var/backups/home/mosquitto.db"},
   says: ["had owner mosquitto:mosquitto, has root:root"]}
influx-portable:
  {drill: RestoreInfluxDB, runbook: docs/wrong/07-influx-portable.md, result: failed,
   says: ["dump of InfluxDB, continuous queries had 1 record, has 0"]}
# The file with the passwords is left out.
samba-without-users:
  {drill: RestoreSamba, result: failed,
   rewrites: {"home/samba.tar": "home/samba.tar --exclude passdb.tdb"},
   says: ["dump of Samba, users had 3 records, has 0"]}
# Archiving is switched off for the restore, and stays off.
postgres-archive-off:
  {drill: RestorePostgreSQL, result: failed,
   rewrites: {"--delta restore": "--delta --archive-mode=off restore"},
   says: ["postgresql.auto.conf"]}
# Only the settings come back. The waiting mail is lost.
mail-without-queue:
  {drill: RestorePostfix, result: failed,
   rewrites: {"home/mail.tar": "home/mail.tar etc/postfix", "postsuper -s\n": ""},
   says: ["dump of Postfix, waiting messages had 12 records, has 0"]}

right-bind: {drill: RestoreBIND, result: passed}
right-influxdb: {drill: RestoreInfluxDB, result: passed}
right-mosquitto: {drill: RestoreMosquitto, result: passed}
right-openldap: {drill: RestoreOpenLDAP, result: passed}
right-postfix: {drill: RestorePostfix, result: passed}
# `right-postgresql` without its tables, which were taken out of the record by hand.
restore-of-nothing: {result: unproven, says: ["no old data was restored", "home: database budget"]}
right-postgresql: {drill: RestorePostgreSQL, result: passed}
right-radicale: {drill: RestoreRadicale, result: passed}
right-samba: {drill: RestoreSamba, result: passed}
