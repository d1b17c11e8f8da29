"""Asks PostgreSQL what each login may do, also by the roles that it can become."""

import json
from collections.abc import Callable

from place import Json, Place, label

# Vault's logins have new names each time. They end within its longest default lease, or begin as its template says.
IS_LEASE = "(coalesce(l.rolvaliduntil < now() + interval '33 days', false) OR l.rolname ~ '^v-.*-[0-9]{10}$')"
LOGINS = "pg_roles l JOIN pg_roles r ON l.rolcanlogin AND pg_has_role(l.oid, r.oid, 'MEMBER')"

SERVER = f"""SELECT to_json(ARRAY(
    SELECT DISTINCT jsonb_build_array(CASE WHEN {IS_LEASE} THEN 'of a lease' ELSE l.rolname END, deed)
    FROM {LOGINS}, LATERAL (
        SELECT 'act as a superuser' WHERE r.rolsuper
        UNION SELECT 'create roles' WHERE r.rolcreaterole AND NOT l.rolsuper
        UNION SELECT 'copy all data by replication' WHERE r.rolreplication AND NOT l.rolsuper
        UNION SELECT 'use the files of the server' WHERE r.rolname ~ '^pg_.*_server_' AND NOT l.rolsuper
        UNION SELECT 'grant ' || roleid::regrole FROM pg_auth_members JOIN pg_roles g ON g.oid = roleid
            WHERE member = r.oid AND admin_option AND NOT r.rolcreaterole AND NOT l.rolsuper) deeds(deed)))"""

DATABASE = f"""SELECT to_json(ARRAY(
    SELECT json_build_array(l.rolname, deed, array_agg(DISTINCT c.oid::regclass::text))
    FROM {LOGINS}, pg_class c JOIN pg_namespace n ON n.oid = relnamespace, LATERAL (
        SELECT 'read' WHERE has_any_column_privilege(r.oid, c.oid, 'SELECT')
        UNION SELECT 'change' WHERE has_table_privilege(r.oid, c.oid, 'DELETE, TRUNCATE')
            OR has_any_column_privilege(r.oid, c.oid, 'INSERT, UPDATE')) deeds(deed)
    WHERE NOT l.rolsuper AND NOT {IS_LEASE} AND has_database_privilege(l.oid, current_database(), 'CONNECT')
        AND relkind IN ('r', 'p') AND nspname !~ '^(pg_|information_schema$)' AND relname <> 'drill_ledger'
    GROUP BY l.rolname, deed))"""


def read_server(place: Place, server: Json, where: str, ask: Callable[[str], str]) -> None:
    for login, deed in json.loads(ask(SERVER)):
        place.add_right(f"{server['place']}: role {login}{where}", deed, [label(server)])


def read_database(place: Place, database: Json, where: str, ask: Callable[[str], str]) -> None:
    home, name = database["place"], database["name"]
    for login, verb, tables in json.loads(ask(DATABASE)):
        targets = [f"{home}: table {table} in database {name}" for table in tables]
        place.add_right(f"{home}: role {login}{where}", f"{verb} tables of {database['about']['database']}", targets)
