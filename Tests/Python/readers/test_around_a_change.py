"""What the readers do only around a change: they convert values back, find copies, and keep plain values."""

import pytest
from test_postgres import sql, start

VALUES = """CREATE TABLE item (id int, active boolean, price real, flag int, about json, code varchar(3), sum numeric);
    INSERT INTO item VALUES (1, true, 19.99, 1, '{"b":  1, "a": 2}', 'abc', 5.3), (2, NULL, 0.1, 2, NULL, 'x', 7);"""


@pytest.fixture
def shop(machine):
    start(machine)
    machine.run(sql("CREATE DATABASE shop", "postgres") + sql(VALUES))
    return machine


def rows_after(machine, migration):
    """The checksums of the table's rows before and after a migration, which is then taken back."""
    machine.first = None
    before = machine.read("postgres", isForChange=True)
    machine.run(sql(f"CREATE TABLE old AS TABLE item; {migration}"))
    after = machine.read("postgres", isForChange=True)
    machine.run(sql("DROP TABLE item; ALTER TABLE old RENAME TO item"))
    assert before.unread + after.unread == []
    return before["table item"]["rows"], after["table item"]["rows"]


def test_a_conversion_without_loss_changes_no_value_and_any_other_does(shop):
    for change in ["active TYPE text", "price TYPE double precision", "about TYPE jsonb", "id TYPE bigint"]:
        before, after = rows_after(shop, f"ALTER TABLE item ALTER {change}")
        assert before == after, change
    for change in [
        "flag TYPE boolean USING flag::boolean",
        "sum TYPE int",
        "code TYPE text USING rpad(code, 3) || 'def'",
        "active TYPE text USING 'maybe'",
    ]:
        before, after = rows_after(shop, f"ALTER TABLE item ALTER {change}")
        assert before != after, change


def test_zeros_after_the_fraction_of_a_second_are_no_other_value(shop):
    shop.run(sql("ALTER TABLE item ADD seen text DEFAULT '2026-01-31 10:20:30.123'"))
    before, after = rows_after(shop, "UPDATE item SET seen = seen || '000'")
    assert before == after
    before, after = rows_after(shop, "UPDATE item SET seen = seen || '400'")
    assert before != after


def test_a_table_that_a_crash_would_empty_is_marked(shop):
    shop.run(sql("ALTER TABLE item SET UNLOGGED"))
    assert shop.read("postgres", isForChange=True)["table item"]["about"] == {"unlogged": "yes"}


def test_only_a_file_with_the_content_of_an_installed_one_is_a_copy(machine):
    machine.run("""mkdir -p /opt/app /var/lib/app; seq 100 >/opt/app/core.css; seq 200 >/opt/app/unlisted.css
        cp /opt/app/core.css /var/lib/app/core.1f2e.css; cp /opt/app/unlisted.css /var/lib/app/
        seq 100 | tr 1 2 >/var/lib/app/upload""")
    read = machine.read("files", isForChange=True, settings=["/opt/app/core.css"])
    copies = [item["name"] for item in read.values() if item.get("isCopy") and "/app/" in item["name"]]
    assert copies == ["/var/lib/app/core.1f2e.css"]


@pytest.mark.parametrize(("archive", "pack"), [("app.tar.gz", "tarfile"), ("app.zip", "zipfile")])
def test_a_file_of_an_installed_archive_is_a_copy_until_it_is_edited(machine, archive, pack):
    machine.run(f"""mkdir -p /opt /var/lib/app; cd /var/lib/app; echo 1 >index.php; echo 2 >config.php
        python3 -m {pack} -c /opt/{archive} *.php; echo 3 >config.php; echo 1 >upload; echo cut >/opt/other.zip""")
    read = machine.read("files", isForChange=True, settings=[f"/opt/{archive}", "/opt/other.zip"])
    copies = [item["name"] for item in read.values() if item.get("isCopy") and "/app/" in item["name"]]
    assert copies == ["/var/lib/app/index.php"]


def test_a_value_is_kept_only_if_it_cannot_be_a_secret(machine):
    machine.run("""mkdir -p /srv/app; cd /srv/app
        printf '%s\\n' 'limit = 20480000' 'timeout 30s;' 'workers: 4' 'password = 123' 'token_ttl=1h' 'name = a' >a.conf
        cp a.conf private.conf; chmod 644 a.conf; chmod 600 private.conf""")
    read = machine.read("files", isForChange=True)
    private = {"timeout": "30s", "workers": "4", "token_ttl": "1h"}
    assert read["file /srv/app/private.conf"]["plainValues"] == private
    assert read["file /srv/app/a.conf"]["plainValues"] == private | {"limit": "20480000"}


def test_a_schedule_is_kept_without_the_arguments_of_its_job(machine):
    machine.run("""mkdir -p /etc/cron.d
        printf '%s\\n' '15 3 * * * root KEY=hunter22 /usr/local/bin/backup --password hunter22' \\
            '@daily root purge' >/etc/cron.d/app""")
    crontab = machine.read("cron", isForChange=True)["crontab /etc/cron.d/app"]
    assert crontab["plainValues"] == {"the schedule of backup": "15 3 * * *", "the schedule of purge": "@daily"}
