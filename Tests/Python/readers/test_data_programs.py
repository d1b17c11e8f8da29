"""Mosquitto, InfluxDB, Prometheus and ClickHouse, each with generated data and damages."""

import json
import shlex
import time
from uuid import uuid4

import pytest
from packaged import Packaged, phrase, word

# Publishes so many retained messages of such a size, or prints each packet that a new subscriber gets.
MQTT = r"""
import socket, sys
link = socket.create_connection(("127.0.0.1", 1883)).makefile("rwb")
def send(kind, body):
    link.write(bytes([kind, len(body)] if len(body) < 128 else [kind, len(body) % 128 + 128, len(body) // 128]) + body)
send(0x10, b"\0\4MQTT\5\2\0\0\0\0\0")
if sys.argv[1:]:
    for n in range(int(sys.argv[1])):
        send(0x31, b"\0\12many/%05d\0" % n + b"x" * int(sys.argv[2]))
else:
    send(0x82, b"\0\1\0\0\1#\0")
send(0xC0, b"")
link.flush()
while (head := link.read(2))[0] != 0xD0:
    body = link.read(head[1] if head[1] < 128 else head[1] - 128 + 128 * link.read(1)[0])
    if head[0] == 0x31:
        print(body)
"""


class Mosquitto(Packaged):
    packages = ("mosquitto", "mosquitto-clients")
    folders = ("/var/lib/mosquitto",)
    command = "mosquitto -c /etc/mosquitto/mosquitto.conf"
    is_ready = "ss -Hltn | grep :1883"
    setup = "mkdir /run/mosquitto; echo user root >/etc/mosquitto/conf.d/home.conf"
    commands = {"mqtt": f'python3 -ISc {shlex.quote(MQTT)} "$@"', "keep": 'mosquitto_pub -V 5 -q 1 -r -t "$@"'}
    properties = ("content-type a", "response-topic b", "user-property c d", "correlation-data e")
    properties += ("payload-format-indicator 1",)

    def fill(self, random):
        self.topics = [f"'{topic}'" for topic in (word(random), f"/{word(random)}//", f"a/{phrase(random)}")]
        self.machine.run(f"""down; rm -f /var/lib/mosquitto/*; up; mqtt {random.randint(1100, 1500)} 20
            down; cp -p /var/lib/mosquitto/mosquitto.db /tmp/old.db; up
            for topic in {" ".join(self.topics)}; do printf 'a\\0\\n{phrase(random)}' | keep "$topic" -s; done
            for one in {shlex.join(self.properties)}; do keep "$one" -m same -D publish $one; done
            keep expires -m soon -D publish message-expiry-interval 2""")

    def restore(self, random):
        self.machine.run("down; cd /var/lib/mosquitto; cp -p mosquitto.db /tmp; mv /tmp/mosquitto.db .; up")

    def damages(self, random):
        for topic in (*self.topics, f"many/{random.randrange(1000, 1100):05}"):
            yield f"keep {topic} -n"
            yield f"printf 'a\\0\\n{word(random)}' | keep {topic} -s"
        yield from (f"keep '{one}' -m same" for one in self.properties)
        yield from (f"keep many/{n:05} -m {'x' * 19}" for n in random.sample(range(1100), 8))
        yield "down; cp /tmp/old.db /var/lib/mosquitto/mosquitto.db; up"

    def oracle(self):
        return [line for line in self.lines("mqtt") if "expires" not in line]


class InfluxDB(Packaged):
    packages = ("influxdb", "influxdb-client")
    folders = ("/var/lib/influxdb",)
    command = "influxd -config /etc/influxdb/influxdb.conf"
    is_ready = "curl -f localhost:8086/ping"
    commands = {
        "ask": """curl -fsS 'localhost:8086/query?db=home' --data-urlencode "q=$1" """,
        "write": 'curl -fsS "localhost:8086/write?db=home&rp=$1" --data-binary @-',
    }

    def fill(self, random):
        self.machine.run("""down; rm -rf /var/lib/influxdb/*; up
            ask 'CREATE DATABASE home; CREATE DATABASE "no points"
                ; CREATE RETENTION POLICY long ON home DURATION 9000w REPLICATION 1
                ; CREATE CONTINUOUS QUERY daily ON home BEGIN SELECT max(f) INTO daily FROM air GROUP BY time(1d) END'
            ask "CREATE USER ann WITH PASSWORD 'a' WITH ALL PRIVILEGES; CREATE USER bob WITH PASSWORD 'b'
                ; GRANT READ ON home TO bob
                ; CREATE SUBSCRIPTION copy ON home.long DESTINATIONS ALL 'udp://127.0.0.1:9'" """)
        for policy in ("autogen", "long"):
            points = [
                f'{name},room={room} f={random.random()},i={2**60}i,b=true,s="{phrase(random)}" {at}'
                for name in ("air", r"hot\ water")
                for room in "abc"
                for at in range(1, random.randint(10, 40))
            ]
            self.machine.run(f"write {policy}", "\n".join([*points, "future f=1 4000000000000000000", "whole n=1i 1"]))

    def restore(self, random):
        """InfluxDB's own restore gives the folders other modes."""
        self.machine.run("""rm -rf /tmp/backup; influxd backup -database home /tmp/backup
            down; cd /var/lib/influxdb; getfacl meta wal >/tmp/modes
            rm -r *; influxd restore -metadir meta -datadir data -database home /tmp/backup
            up; setfacl --restore=/tmp/modes; write autogen <<<'air,room=a,floor=1 new=1 1'""")

    def damages(self, random):
        for statement in (
            'DROP DATABASE "no points"',
            'DROP MEASUREMENT "hot water"',
            "DROP MEASUREMENT future",
            "DROP SERIES WHERE room = 'c'",
            f"DELETE FROM air WHERE time = {random.randint(1, 9)}",
            "DROP RETENTION POLICY long ON home",
            "ALTER RETENTION POLICY long ON home DURATION 8000w",
            "ALTER RETENTION POLICY long ON home DEFAULT",
            "DROP CONTINUOUS QUERY daily ON home",
            "DROP SUBSCRIPTION copy ON home.long",
            "DROP USER bob",
            "GRANT ALL ON home TO bob",
            "REVOKE ALL PRIVILEGES FROM ann",
        ):
            yield f"ask {shlex.quote(statement)}"
        for field in ("f=0.5", f"i={2**60 + 1}i", "b=false", 's=""'):
            yield f"write {random.choice(['autogen', 'long'])} <<<'air,room=a {field} {random.randint(1, 9)}'"
        yield "ask 'DROP MEASUREMENT whole'; for policy in autogen long; do write $policy <<<'whole n=1 1'; done"

    def oracle(self):
        shown = ("DATABASES", "USERS", "GRANTS FOR bob", "RETENTION POLICIES", "CONTINUOUS QUERIES", "SUBSCRIPTIONS")
        questions = [f"SHOW {what}" for what in (*shown, "FIELD KEYS FROM autogen.whole")]
        questions += [f"SELECT f, i, b, s, n, room FROM {policy}./.*/" for policy in ("autogen", "long")]
        for n, answer in enumerate(self.lines("; ".join(f"ask '{one}'" for one in questions))):
            for series in json.loads(answer)["results"][0].get("series", []):
                yield from (
                    (n, series.get("name"), str(row)) for row in series.get("values", []) if row != ["_internal"]
                )


class Prometheus(Packaged):
    packages = ("prometheus",)
    folders = ("/var/lib/prometheus",)
    command = "prometheus --config.file=/dev/null --web.enable-admin-api --web.external-url=http://localhost/graphs/"
    is_ready = "curl -f localhost:9090/graphs/-/ready"
    commands = {
        "api": 'curl -fsS "localhost:9090/graphs/api/v1/$1" -d "$2"',
        "load": """down; rm -rf /var/lib/prometheus/metrics2
            promtool tsdb create-blocks-from openmetrics /tmp/samples /var/lib/prometheus/metrics2 && up""",
    }

    def fill(self, random):
        self.first = (int(time.time()) // 7200 - 24) * 7200
        samples = [
            f'{name}{{room="{room}",note="{note}"}} {value} {self.first + 900 * n}\n'
            for name in ("celsius", "visits_total", "seconds_bucket", "room:celsius:max")
            for room, note in enumerate([phrase(random), r"a =>\nb"])
            for n, value in enumerate(["NaN", "+Inf", "1e-30", "0.25", *(random.random() for _ in range(12))])
        ]
        self.machine.run("cat >/tmp/samples; load", "".join(samples) + "# EOF\n")

    def restore(self, random):
        self.machine.run("""api admin/tsdb/snapshot; down; cd /var/lib/prometheus
            mv metrics2/snapshots/* restored; rm -r metrics2; mv restored metrics2; up""")

    def damages(self, random):
        for series in ("celsius", "visits_total", "room:celsius:max", 'seconds_bucket{room="1"}'):
            yield f"api admin/tsdb/delete_series 'match[]={series}'"
            for at in (self.first + 900 * n for n in random.sample(range(16), 4)):
                yield f"api admin/tsdb/delete_series 'match[]={series}&start={at}&end={at}'"
        for edit in ("s/ 0.25 / 0.2500000001 /", "s/1e-30/0/", "s/nb/nc/", "1s/$/.5/"):
            yield f"sed -i '{edit}' /tmp/samples; load"
        yield "down; set -- /var/lib/prometheus/metrics2/0*; rm -r $1; up"

    def oracle(self):
        found = json.loads(self.machine.run("""api query 'query={room!=""}[1w]'"""))["data"]["result"]
        return [(str(series["metric"]), *sample) for series in found for sample in series["values"]]


class ClickHouse(Packaged):
    packages = ("clickhouse-server", "clickhouse-client")
    folders = ("/var/lib/clickhouse",)
    command = "clickhouse-server --config=/etc/clickhouse-server/config.xml"
    is_ready = "curl -f localhost:8123/ping"
    setup = "mkdir -p /var/lib/clickhouse; up"
    commands = {"ask": """for one; do curl -sS --fail-with-body localhost:8123 --data-binary "$one" || exit; done"""}
    # Each table's engine, and a question whose answer no merge changes.
    tables = {
        "events": ("MergeTree PARTITION BY id % 3 ORDER BY id", "SELECT *, made FROM {}"),
        "latest": ("ReplacingMergeTree(n) ORDER BY id", "SELECT id, max(n) FROM {} GROUP BY id"),
        "sums": ("SummingMergeTree(n) ORDER BY id", "SELECT id, sum(n) FROM {} GROUP BY id"),
        "sessions": ("CollapsingMergeTree(sign) ORDER BY (id, n)", "SELECT DISTINCT id, n FROM {}"),
        '`an "odd" name`': ("Log", "SELECT * FROM {}"),
        "tiny": ("TinyLog", "SELECT * FROM {}"),
        "stripes": ("StripeLog", "SELECT * FROM {}"),
    }

    def ask(self, *statements):
        return self.lines(shlex.join(["ask", *statements]))

    def fill(self, random):
        self.ask("DROP DATABASE IF EXISTS app", "CREATE DATABASE app", "CREATE DATABASE IF NOT EXISTS empty")
        self.ask("SYSTEM STOP MERGES")
        columns = "id UInt32, n UInt64, sign Int8, text Nullable(String), list Array(Float64), made MATERIALIZED id + 1"
        for name, (engine, _) in self.tables.items():
            rows = f"1, '{phrase(random)}\\n', [{random.random()}] FROM numbers({random.randint(9, 99)})"
            inserts = (f"INSERT INTO app.{name} SELECT number, {n}, {rows}" for n in (1, 2))
            self.ask(f"CREATE TABLE app.{name} ({columns}) ENGINE = {engine}", *inserts)
        self.ask(
            "CREATE VIEW app.recent AS SELECT now()",
            "CREATE TABLE app.cache ENGINE = Memory AS SELECT 1 AS one",
            """CREATE MATERIALIZED VIEW app.visitors ENGINE = AggregatingMergeTree ORDER BY sign POPULATE
               AS SELECT sign, uniqExactState(id) AS ids FROM app.events GROUP BY sign""",
        )
        self.machine.run("cat >/var/lib/clickhouse/user_files/list.csv", phrase(random))

    def restore(self, random):
        self.ask("ALTER TABLE app.events FREEZE", "TRUNCATE TABLE app.events", "TRUNCATE TABLE app.cache")
        self.machine.run("cd /var/lib/clickhouse; mv shadow/*/data/app/events/* data/app/events/detached; rm -r shadow")
        self.ask(*(f"ALTER TABLE app.events ATTACH PARTITION {n}" for n in range(3)), "SYSTEM START MERGES")
        self.ask(*(f"OPTIMIZE TABLE app.{name} FINAL" for name in ("events", "latest", "sums", "sessions")))

    def damages(self, random):
        statements = [
            "DROP DATABASE empty",
            "DROP TABLE app.recent",
            "DROP TABLE app.visitors",
            "TRUNCATE TABLE app.`.inner.visitors`",
            f"ALTER TABLE app.events DETACH PARTITION {random.randrange(3)}",
            f"ALTER TABLE app.events CLEAR COLUMN {random.choice(['made', 'list'])} IN PARTITION 1",
            "ALTER TABLE app.latest DROP COLUMN list",
            "INSERT INTO app.latest (id, n) VALUES (1, 9)",
        ]
        for name in self.tables:
            statements.append(f"{random.choice(['DROP', 'TRUNCATE'])} TABLE app.{name}")
        statements += [f"INSERT INTO app.{name} SELECT * FROM app.{name} LIMIT 1" for name in ("events", "sums")]
        return [f"ask {shlex.quote(one)}" for one in statements] + ["echo >/var/lib/clickhouse/user_files/list.csv"]

    def oracle(self):
        questions = [question.format(f"app.{name}") for name, (_, question) in self.tables.items()]
        questions += ["SELECT uniqExactMerge(ids) FROM app.visitors"]
        return self.lines(f"""for one in {shlex.join(questions)}
            do ask "$one" | sed "/^Code/d; s/^/$one /" || true; done
            cd /var/lib/clickhouse; grep -r . metadata user_files""")


@pytest.mark.parametrize("subject", [Mosquitto, InfluxDB, Prometheus, ClickHouse])
def test_generated(generate, subject):
    generate(subject)


@pytest.mark.parametrize(
    ("setting", "script", "reason"),
    [
        ("listener 1883", "", "it needs a login"),
        ("acl_file /dev/null", "", "its access rules may hide messages"),
        ("max_queued_messages 10", "mqtt 2000 16000", "it may not have sent all messages"),
    ],
)
def test_a_broker_that_hides_messages_is_not_read(machine, setting, script, reason):
    Mosquitto(machine).start()
    machine.run(f"echo {setting} >>/etc/mosquitto/conf.d/home.conf; up; {script}")
    reading = machine.read("programs")
    assert not reading and reading.unread[0].startswith(f"Mosquitto: {reason}")


def test_reading_a_broker_does_not_make_it_save(machine):
    Mosquitto(machine).start()
    machine.run("up; keep lamp -m on")
    assert machine.read("programs")["dump of Mosquitto, retained messages"]["count"] == 1
    assert machine.run("ls /var/lib/mosquitto") == ""


def test_clickhouse_needs_a_login_that_sees_each_table(machine):
    ClickHouse(machine).start()
    machine.run("ask 'CREATE TABLE one ENGINE = Log AS SELECT 1 AS n'")
    machine.read("programs")
    machine.run("down; sed -i 's|<password></|<password>made-up</|' /etc/clickhouse-server/users.xml; up")
    assert "cannot log in" in machine.read("programs").unread[0]
    machine.run("down; CLICKHOUSE_PASSWORD=made-up up")
    assert machine.read("programs")["dump of ClickHouse, table default.one"]["count"] == 1
    machine.run("clickhouse-client --password made-up --query 'DETACH TABLE one'")
    assert "a table is detached" in machine.read("programs").unread[0]


def test_clickhouses_users_may_get_new_ids(machine):
    """Debian's ClickHouse is too old to write these files itself."""

    def write(role, grant):
        return f"""cd /var/lib/clickhouse; rm -rf access; mkdir access
            printf '%s\\n' 'ATTACH ROLE reader;' 'ATTACH GRANT {grant} ON app.* TO reader;' >access/{role}.sql
            printf '%s\\n' 'ATTACH USER ann;' "ATTACH GRANT ID('{role}') TO ann;" >access/{uuid4()}.sql"""

    ClickHouse(machine).start()
    machine.run(write(uuid4(), "SELECT"))
    assert machine.losses(write(uuid4(), "SELECT"), "programs") == {}
    assert machine.losses(write(uuid4(), "SHOW"), "programs") == {"dump of ClickHouse, users and grants": ["1 rows"]}


def test_influxdb_is_read_with_the_login_in_its_variables(machine):
    InfluxDB(machine).start()
    up = "INFLUXDB_HTTP_AUTH_ENABLED=true up"
    machine.run(f"""{up}; ask "CREATE USER ann WITH PASSWORD 'made-up' WITH ALL PRIVILEGES" """)
    assert "needs the login of an admin" in machine.read("programs").unread[0]
    machine.run(f"down; INFLUXDB_ADMIN_USER=ann INFLUXDB_ADMIN_PASSWORD=made-up {up}")
    machine.first = None
    assert machine.read("programs")["dump of InfluxDB, users"]["count"] == 1
