"""Changes of the lab `erp`. Each is of a kind that an upgrade of the real Dolibarr has shown."""

from Tests.Cases.edits import migration

APP = "templates/app.py"
# The menus and settings are inserted again, and so get new ids.
MENUS = """
delete from erp_menus;
insert into erp_menus (fk_menu, title, path) values (0, 'Sales', '/');
insert into erp_menus (fk_menu, title, path) values (4, 'Invoices', '/invoices'), (4, 'Customers', '/customers');
with old as (delete from erp_settings returning *)
    insert into erp_settings (name, value, note) select name, value, note from old;
"""
PATCH = f"{MENUS}update erp_favourites set fk_menu = fk_menu + 3;\n"
UPGRADE = f"""{PATCH}
alter table erp_customers drop fax;
alter table erp_invoices add paid date;
alter table erp_shipments add parcels int;
update erp_reports set template = 'modern';
"""
NEW_WORDS = [(APP, "<h1>Invoice {ref}</h1>", "<h2>Bill {ref} of this year</h2>"), (APP, "Welcome", "Good morning")]
NEW_ORDER = [(APP, "erp_invoices order by id limit 25", "erp_invoices order by id desc limit 10")]

CHANGES = {
    "ok-patch": migration(PATCH) + NEW_WORDS + NEW_ORDER,
    "ok-upgrade": migration(UPGRADE) + NEW_WORDS,
    "upgrade-overwrites": migration(f"{UPGRADE}update erp_invoices set tax = 0;"),
    "favourites-left-behind": migration(MENUS),
    "other-database": [("site.yml", "database: erp", "database: erp_sandbox")],
    "upgrade-not-owner": [
        *migration(UPGRADE),
        ("site.yml", "migrator: erp", "migrator: writer"),
        (APP, "select id, ref from erp_invoices", "select id, ref from erp_invoices where paid is null"),
    ],
    "upgrade-locked": [(APP, "IS_LOCKED = False", "IS_LOCKED = True")],
    "missing-module": [(APP, '    if path == "/invoices":\n', '    if path == "/invoices":\n        import ctype\n')],
    "revoked": migration("revoke select on erp_customers from erp;"),
    "new-hash": [(APP, "password = md5(%s)", "password = sha256(%s)::text")],
}
