"""Finds the values of a table in the files that a job has left."""

import hashlib
import shlex
from pathlib import Path

import pytest
from test_postgres import BIN, sql, start

MARKS = Path(__file__).parents[3] / "Sources/Python/components/marks.py"
LOGIN = "-h /tmp -U postgres postgres"
WORD, COMMAND = (hashlib.md5(text).hexdigest() for text in (b"Zwetschgen", b"COPY public.orders"))


@pytest.mark.parametrize(
    ("job", "found"),
    [
        (f"{BIN}/psql -c 'copy orders to stdout' {LOGIN}", [WORD]),
        (f"{BIN}/psql -c 'copy orders to stdout csv' {LOGIN} | gzip", [WORD]),
        (f"{BIN}/pg_dump --format=custom --table=orders {LOGIN}", [COMMAND]),
        (f"{BIN}/psql -c 'select count(*) from orders' {LOGIN}", []),
        (f"{BIN}/pg_dump --schema-only {LOGIN} | gzip", []),
    ],
)
def test_only_a_copy_of_the_rows_has_a_mark(machine, job, found):
    start(machine)
    machine.run(sql(r"CREATE TABLE orders AS SELECT E'ripe\nZwetschgen' AS item", "postgres") + f"{job} >/tmp/copy")
    search = f"echo /tmp/copy | python3 -ISc {shlex.quote(MARKS.read_text())} {WORD} {COMMAND}"
    assert machine.run(search).split() == found
