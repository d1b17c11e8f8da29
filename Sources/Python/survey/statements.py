"""Has a database server note the statements that delete or overwrite, since they leave no trace in an empty table.

The first survey of a change switches that on. Only a statement's verb and a digest leave the machine.
"""

import contextlib
import itertools
import json
import re
from collections import defaultdict
from collections.abc import Callable, Iterable

from place import Unreadable
from rows import WORD, definition

# By the name of a table: the verb of each statement, under its digest.
Statements = dict[str, dict[str, str]]

# A trigger for whole statements fires without any row, also from within a function. The server's log would have
# passwords, and would end with its pod. No dump has an internal trigger or what is in `information_schema`, no
# publication has an unlogged table, and the role `replica` keeps the user's event triggers from seeing any of this.
WATCH_POSTGRES = """SET session_replication_role = replica;
CREATE UNLOGGED TABLE IF NOT EXISTS information_schema.drill_statements (relation oid, verb text, query text);
CREATE OR REPLACE FUNCTION information_schema.drill_note() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog AS $$BEGIN
    INSERT INTO information_schema.drill_statements VALUES (TG_RELID, TG_OP, left(current_query(), 10000));
    RETURN NULL;
END$$;
DO $$DECLARE one regclass; is_empty boolean; BEGIN
    FOR one IN SELECT c.oid FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
        WHERE relkind IN ('r', 'p') AND relpersistence = 'p' AND nspname !~ '^(pg_|information_schema$)'
            AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND tgname = 'drill_note')
    LOOP
        EXECUTE format('SELECT NOT EXISTS (SELECT FROM %s)', one) INTO is_empty;
        CONTINUE WHEN NOT is_empty;
        EXECUTE format('CREATE TRIGGER drill_note BEFORE UPDATE OR DELETE OR TRUNCATE ON %s
            EXECUTE PROCEDURE information_schema.drill_note()', one);
        UPDATE pg_trigger SET tgisinternal = true, tgenabled = 'A' WHERE tgrelid = one AND tgname = 'drill_note';
    END LOOP;
END$$;
"""
# It prints nothing for a database that is not watched, since a refused statement would be an error in the log.
OF_POSTGRES = r"""SELECT to_regclass('information_schema.drill_statements') IS NOT NULL
    AND NOT pg_is_in_recovery() AS is_watched \gset
\if :is_watched
SELECT to_json(ARRAY(SELECT DISTINCT jsonb_build_array(relation::regclass::text, verb, query)
    FROM information_schema.drill_statements));
\endif
"""
# MariaDB has no such triggers. A restart switches its log off again.
SETTINGS_OF_MARIADB = ("general_log", "log_output")
WATCH_MARIADB = "SET GLOBAL log_output = 'TABLE', GLOBAL general_log = 1;"
VERBS = "DELETE|UPDATE|TRUNCATE|REPLACE|DROP TABLE"
OF_MARIADB = f"""SELECT @@general_log AND @@log_output LIKE '%TABLE%';
    SELECT DISTINCT argument FROM mysql.general_log WHERE command_type IN ('Query', 'Execute')
        AND CONVERT(argument USING latin1) REGEXP '{VERBS.replace(" TABLE", "")}';"""


def note(found: Statements, table: str, verb: str, words: list[str]) -> None:
    """Two statements are the same if they choose rows in the same way, since a release may also set a new column."""
    start = words.index("WHERE") if "WHERE" in words else 0
    without_values = [word for word in words[start:] if word[0] not in "'0123456789$,"]
    found[table][definition([table, verb, without_values])] = verb


def of_postgres(ask: Callable[[str], str], begins: bool) -> Statements | None:
    """None if the database is not watched, as on a standby, or after it was loaded from a dump."""
    with contextlib.suppress(Unreadable):
        if answer := ask(WATCH_POSTGRES * begins + OF_POSTGRES):
            found: Statements = defaultdict(dict)
            for table, verb, query in json.loads(answer):
                note(found, table, verb, [word.upper() for word in WORD.findall(query or "") if word])
            return found
    return None


def of_mariadb(ask: Callable[[str], Iterable[str]], word: re.Pattern[str], begins: bool) -> Statements | None:
    """None if the log is off. Each word before a statement's conditions and values may be a table, in capitals."""
    with contextlib.suppress(Unreadable):
        is_on, *queries = ask(WATCH_MARIADB * begins + OF_MARIADB)
        found: Statements = defaultdict(dict)
        for query in queries:
            words = [one.upper() for one in word.findall(query) if one]
            if verb := re.match(rf"({VERBS}) ", " ".join(words[:3])):
                for name in itertools.takewhile(lambda one: one not in ("WHERE", "SET", "SELECT", "("), words):
                    note(found, name.strip("`"), verb[1], words)
        return found if is_on == "1" else None
    return None
