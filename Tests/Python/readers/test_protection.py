"""What real PostgreSQL servers tell of their subscriptions and archives. Tests/Swift/Surveys has how that is judged."""

import pytest
from test_postgres import AS_OWNER, BIN, sql

PUBLISHER = 5433
TABLES = "CREATE TABLE orders (id int PRIMARY KEY); CREATE TABLE notes (id int PRIMARY KEY);"
SUBSCRIBE = f"CREATE SUBSCRIPTION feed CONNECTION 'host=/tmp port={PUBLISHER} dbname=shop' PUBLICATION news"
WORKER_LASTS = "SELECT now() - backend_start > '2 s' FROM pg_stat_activity JOIN pg_stat_subscription USING (pid)"
STUCK = "does not reach its publisher, or cannot apply a change"


def control(action, port=5432):
    return f"{AS_OWNER} {BIN}/pg_ctl -D /srv/{port} -l /srv/{port}/log {action} >/dev/null\n"


def start(machine, settings="", port=5432):
    machine.run(f"install -d -o postgres /srv/{port}; {AS_OWNER} {BIN}/initdb -N /srv/{port}")
    settings += f"\nport = {port}\nfsync = off\nunix_socket_directories = '/tmp'\nwal_retrieve_retry_interval = 500\n"
    machine.run(f"cat >>/srv/{port}/postgresql.conf", settings)
    machine.run(f"export PGPORT={port}\n{control('start', port)}{sql('CREATE DATABASE shop', 'postgres')}{sql(TABLES)}")


def publish(text):
    return f"(export PGPORT={PUBLISHER}\n{sql(text)})\n"


def wait_until(machine, query):
    machine.run(f'until {BIN}/psql -h /tmp -U postgres -Atc "{query}" shop | grep -x t; do sleep 0.1; done')


def subscriptions(reading):
    about = reading["server PostgreSQL"]["about"]
    return [about[key] for key in ("subscribed tables in shop", "stopped subscriptions in shop") if key in about]


def archive(reading):
    return {key: value for key, value in reading["server PostgreSQL"]["about"].items() if "archiv" in key}


@pytest.fixture
def subscriber(machine):
    start(machine, "wal_level = logical", PUBLISHER)
    start(machine)
    machine.run(publish("INSERT INTO orders VALUES (1); CREATE PUBLICATION news FOR ALL TABLES") + sql(SUBSCRIBE))
    wait_until(machine, "SELECT bool_and(srsubstate = 'r') FROM pg_subscription_rel")
    first = machine.read("postgres")
    assert subscriptions(first) == ["2"] and first.unread == []
    return machine


def test_a_subscription_stops_and_follows_again(subscriber):
    subscriber.run(sql("ALTER SUBSCRIPTION feed DISABLE"))
    assert subscriptions(subscriber.read("postgres")) == ["0", "subscription feed is disabled"]
    subscriber.run(sql("ALTER SUBSCRIPTION feed ENABLE") + control("restart"))
    wait_until(subscriber, WORKER_LASTS)
    assert subscriptions(subscriber.read("postgres")) == ["2"]
    subscriber.run(sql("DROP SUBSCRIPTION feed"))
    assert subscriptions(subscriber.read("postgres")) == []


def test_a_subscription_that_cannot_apply_a_change_does_not_follow(subscriber):
    subscriber.run(sql("INSERT INTO orders VALUES (2)") + publish("INSERT INTO orders VALUES (2)"))
    wait_until(subscriber, "SELECT apply_error_count > 0 FROM pg_stat_subscription_stats")
    assert subscriptions(subscriber.read("postgres")) == ["0", f"subscription feed {STUCK}"]


def test_a_subscription_that_is_made_again_must_have_all_its_tables(subscriber):
    # As pg_dump writes it.
    restore = f"""ALTER SUBSCRIPTION feed DISABLE; ALTER SUBSCRIPTION feed SET (slot_name = NONE);
        DROP SUBSCRIPTION feed; {SUBSCRIBE} WITH (connect = false); ALTER SUBSCRIPTION feed ENABLE"""
    subscriber.run(sql(restore))
    wait_until(subscriber, WORKER_LASTS)
    assert subscriptions(subscriber.read("postgres")) == ["0", "subscription feed has no tables"]
    # The copy of `orders` collides with the row that is there.
    subscriber.run(sql("ALTER SUBSCRIPTION feed REFRESH PUBLICATION"))
    wait_until(subscriber, "SELECT bool_or(srsubstate = 'r') FROM pg_subscription_rel")
    assert subscriptions(subscriber.read("postgres")) == ["1", "subscription feed has not finished copying its tables"]


def test_a_subscription_that_has_no_publisher_from_the_start_is_named(subscriber):
    subscriber.run(control("stop", PUBLISHER))
    subscriber.first = None
    assert subscriber.read("postgres").unread == [f"the replication by subscription feed of PostgreSQL: it {STUCK}"]


@pytest.fixture
def archiver(machine):
    machine.run("install -d -o postgres /srv/archive")
    start(machine, "archive_mode = on\narchive_command = 'cp %p /srv/archive/%f'")
    machine.run(sql("SELECT pg_switch_wal()"))
    wait_until(machine, "SELECT archived_count > 0 FROM pg_stat_archiver")
    return machine


def test_an_archive_is_checked_though_an_unclean_stop_has_cleared_its_statistics(archiver):
    assert archive(archiver.read("postgres")) == {"archives": "yes"}
    archiver.run(control("restart --mode=immediate"))
    archiver.first = None
    segments = archiver.run("ls /srv/archive")
    first = archiver.read("postgres")
    assert archive(first) == {"may archive": "yes"} and first.unread == []
    assert archiver.run("ls /srv/archive") == segments
    assert archive(archiver.read("postgres")) == {"archives": "yes"}
    archiver.run("chmod 500 /srv/archive")
    assert archive(archiver.read("postgres")) == {"archiving fails": "its archive_command fails"}
    archiver.run(sql("ALTER SYSTEM SET archive_mode = off") + control("restart --mode=immediate"))
    assert archive(archiver.read("postgres")) == {"archiving is off": "its archive_mode is off"}


def test_an_archive_that_fails_from_the_start_is_named(archiver):
    archiver.run("chmod 500 /srv/archive\n" + sql("INSERT INTO orders VALUES (1); SELECT pg_switch_wal()"))
    wait_until(archiver, "SELECT failed_count > 0 FROM pg_stat_archiver")
    assert archiver.read("postgres").unread == ["the WAL archive of PostgreSQL: its archive_command fails"]
    assert archive(archiver.read("postgres")) == {}
