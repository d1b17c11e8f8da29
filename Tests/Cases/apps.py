"""Upgrades in the lab `apps`, which has Synapse, Wagtail and Tryton."""

from Tests.Cases.household import tasks, variable

SQLITE = "sqlite3 -cmd '.timeout 30000'"

NEW_SYNAPSE = variable("synapse_version", "1.153.0", "1.163.2")
NEW_WAGTAIL = variable("wagtail_version", "6.3.8", "7.4.5")
# Its migration fails with the python-sql that is installed.
BROKEN_TRYTON = variable("tryton_version", '"7.0"', '"7.2"')
NEW_TRYTON = [*BROKEN_TRYTON, ("group_vars/all.yml", "psycopg2-binary", "psycopg2-binary, python-sql==1.5.2")]
UPGRADES = NEW_SYNAPSE + NEW_WAGTAIL + NEW_TRYTON
LOSSES = [
    f"sudo -u synapse {SQLITE} /var/lib/synapse/homeserver.db \"delete from event_json where json like '%Message 3%'\"",
    f"sudo -u wagtail {SQLITE} /var/lib/wagtail/site.db 'delete from wagtaildocs_document where id < 4'",
    "rm /var/lib/wagtail/media/documents/form-[5-9].txt",
    "sudo -u postgres psql erp -c 'delete from party_contact_mechanism where id <= 5'",
]

CHANGES = {
    "upgrades": UPGRADES,
    "tryton-broken": BROKEN_TRYTON,
    "upgrades-with-losses": UPGRADES + tasks(*(f"shell: cd /; {command}" for command in LOSSES)),
}
