"""Redis and etcd."""

import json
import re

import pytest
from databases import AWKWARD, Database

# Debian's redis-server is a link to this program, in a package that also starts a service.
REDIS = "ln -sf /usr/bin/redis-check-rdb /tmp/redis-server; mkdir -p /srv/redis; cd /srv/redis; exec /tmp/redis-server"
CLI = "REDISCLI_AUTH=right redis-cli"


def test_redis_loses_keys_and_members_but_nothing_by_a_reload_or_an_expiry(machine):
    machine.run("mkdir /etc/redis; printf 'requirepass right\nenable-debug-command yes\n' >/etc/redis/redis.conf")
    machine.serve(f"{REDIS} /etc/redis/redis.conf", until=f"{CLI} ping")
    filling = "MSET page:1 a page:2 b\nHSET users ann 1 bob 2\nSETEX session:1 99 x\nSELECT 1\nZADD top 1 a\nSAVE"
    machine.run(CLI, filling)
    assert machine.losses(f"{CLI} <<<$'HSET users cy 3\\nDEL session:1\\nDEBUG RELOAD'", "redis") == {}
    assert machine.losses(f"{CLI} <<<$'SET page:1 c\\nHDEL users ann\\nSELECT 1\\nFLUSHDB'", "redis") == {
        "keyspace page:*": ["1 rows"],
        "keyspace *": ["1 rows"],
        "keyspace * of database 1": ["all"],
    }
    machine.first = None
    machine.run("echo mine >/srv/redis/notes")
    read = machine.read("redis", "files")
    assert read["file /srv/redis/dump.rdb"]["server"] == "box: server Redis" and "file /srv/redis/notes" in read


def test_a_redis_that_saves_nothing_is_a_cache(machine):
    machine.serve(f"{REDIS} --save ''", until="redis-cli set page a")
    assert list(machine.read("redis")) == ["server Redis"]


def test_a_redis_with_an_unknown_password_says_so(machine):
    machine.serve(REDIS, until="redis-cli config set requirepass unknown")
    assert "NOAUTH" in machine.read("redis")["server Redis"]["doubt"]


def test_etcd_is_read_in_its_own_network_with_its_own_certificate(machine):
    machine.run("""cd /tmp; openssl req -x509 -config /dev/null -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \
        -subj /CN=etcd -addext subjectAltName=IP:127.0.0.1 -keyout key -out crt""")
    url = "https://127.0.0.1:2379"
    server = f"""etcd --data-dir /srv/etcd --cert-file /tmp/crt --key-file=/tmp/key --trusted-ca-file /tmp/crt \
        --client-cert-auth --listen-client-urls {url} --advertise-client-urls {url} --election-timeout 500"""
    client = (
        f"nsenter --net -t $(pgrep -x etcd) etcdctl --endpoints {url} --cacert /tmp/crt --cert /tmp/crt --key /tmp/key"
    )
    machine.serve(f"exec unshare --net sh -c 'ip link set lo up; exec {server}'", until=f"{client} put /dns/a 1")
    machine.run(f"{client} put /dns/b 2; {client} put --lease $({client} lease grant 99 | cut -d' ' -f2) /leader/a 1")
    damage = f"{client} del /dns/a; {client} del /leader/a; {client} put /dns/c 3"
    assert machine.losses(damage, "etcd", "files") == {"keyspace /dns/*": ["1 rows"]}
    assert machine.first["folder /srv/etcd/member"]["server"] == "box: server etcd"


def test_a_node_of_a_redis_cluster_is_read_though_its_first_port_is_the_bus(machine):
    machine.serve(f"{REDIS} --cluster-enabled yes --cluster-port 6000", until="redis-cli ping")
    machine.serve("redis-cli cluster addslotsrange 0 16383", until="redis-cli -e set page:1 a")
    assert machine.losses("redis-cli set page:1 b", "redis") == {"keyspace page:*": ["1 rows"]}


def test_counting_and_a_longer_list_lose_nothing(machine):
    machine.serve(REDIS, until="redis-cli pfadd visitors a b && redis-cli rpush queue a b")
    assert machine.losses("redis-cli <<<$'PFCOUNT visitors\\nLPUSH queue c\\nRPUSH queue d'", "redis") == {}


def start_redis_with(machine, command):
    machine.serve(f"{REDIS} --enable-debug-command yes", until="redis-cli ping")
    if not machine.run(f"redis-cli command info {command}").strip():
        pytest.skip(f"on purpose: this host's Redis has no {command}")


def test_a_field_that_expires_is_left_out(machine):
    start_redis_with(machine, "HEXPIRE")
    machine.run("redis-cli hset user name ann code 1; redis-cli hexpire user 99 fields 1 code")
    assert machine.losses("redis-cli hdel user code", "redis") == {}
    assert machine.losses("redis-cli hexpire user 99 fields 1 name", "redis") == {"keyspace *": ["all"]}


def test_a_vector_set_is_compared_by_its_members(machine):
    start_redis_with(machine, "VADD")
    machine.run("redis-cli", "".join(f"VADD near VALUES 2 {n} 0.3 point{n}\n" for n in range(50)))
    assert machine.losses("redis-cli debug reload", "redis") == {}
    assert machine.losses("redis-cli vadd near values 2 5 5 point1", "redis") == {"keyspace *": ["1 rows"]}


def start_etcd(machine, port=2379, variables=""):
    url = f"http://127.0.0.1:{port}"
    server = f"""{variables} etcd --data-dir /srv/etcd{port} --listen-client-urls {url} --advertise-client-urls {url} \
        --listen-peer-urls http://127.0.0.1:{port + 1} --heartbeat-interval 20 --election-timeout 100 --bcrypt-cost 4"""
    machine.serve(
        f"echo $$ >/tmp/pid; exec env {server}", f": </dev/tcp/127.0.0.1/{port}; etcdctl --endpoints {url} get a"
    )


def test_an_apps_etcd_is_read_beside_that_of_kubernetes(machine):
    start_etcd(machine)
    start_etcd(machine, 2479)
    machine.run("ln -s /bin/sh /tmp/kube-apiserver; etcdctl --endpoints 127.0.0.1:2479 put /dns/a 1")
    api = "/tmp/kube-apiserver -c 'sleep 99; :' --etcd-servers=http://127.0.0.1:2379"
    machine.serve(api, until="pgrep -x kube-apiserver")
    assert machine.losses("etcdctl --endpoints 127.0.0.1:2479 del /dns/a", "etcd") == {"keyspace /dns/*": ["all"]}
    assert "reader" in machine.first["server etcd"]["about"]
    assert "reader" not in machine.first["server etcd on port 2479"]["about"]


def test_etcd_is_read_with_the_password_that_it_was_configured_with(machine):
    start_etcd(machine, variables="ETCD_ROOT_PASSWORD=right")
    machine.run("etcdctl put /dns/a 1; etcdctl user add root:right; etcdctl auth enable")
    assert machine.losses("etcdctl --user root:right auth disable", "etcd") == {"server etcd": ["asks for a login"]}


class Redis(Database):
    readers = ("redis",)
    subtle = ["'LSET'", "XGROUP DESTROY", "FUNCTION DELETE", "XSETID"]
    awkward = [*AWKWARD, r"\r\n", r"\x00"]
    EMPTY = "FLUSHALL\nFUNCTION FLUSH\nACL DELUSER app\n"

    def start(self):
        self.machine.run("touch /srv/users")
        self.machine.serve(f"{REDIS} --enable-debug-command yes --aclfile /srv/users", until="redis-cli ping")

    def ask(self, commands):
        return self.machine.run("redis-cli --no-raw", commands)

    def fill(self, random):
        assert "(error)" not in (answers := self.ask(self.EMPTY + self.script(random))), answers

    def restore(self, random):
        self.machine.run("redis-cli save; redis-cli acl save; cp /srv/redis/dump.rdb /tmp")
        self.ask(self.EMPTY + "SHUTDOWN NOSAVE")
        self.machine.run("mv /tmp/dump.rdb /srv/redis")
        self.start()

    def apply(self, damage):
        self.ask(damage)

    def oracle(self):
        """The server's own digest of each key, and what that leaves out."""
        names = r'page:1 page:2 "\xff\x00" lone lasting days visitors queue tags user:1 top places'
        digests = self.ask("".join(f"SELECT {number}\nDEBUG DIGEST-VALUE {names}\n" for number in (0, 1, 9)))
        yield from (one for one in enumerate(digests.splitlines()) if "0" * 40 not in one[1])
        rest = self.ask("DUMP events\nDUMP empty\nFCALL one 0\nFCALL two 0\nACL GETUSER app")
        yield from set(re.sub(r'(?m)^( *\d+\) )+|\(nil\)|\(empty array\)|"', " ", rest).split())


class Etcd(Database):
    readers = ("etcd",)
    LEASE = "lease() { etcdctl lease grant 9999 | cut -d' ' -f2; }\n"
    awkward = AWKWARD

    def start(self):
        self.machine.run("mount -t tmpfs tmpfs /srv")
        start_etcd(self.machine)

    def fill(self, random):
        commands = ["del --from-key ''", "user delete app || :", "role delete reader || :"]
        commands += self.script(random).splitlines()
        self.machine.run(self.LEASE + "".join(f"etcdctl {one}\n" for one in commands))

    def restore(self, random):
        self.machine.run("""etcdctl snapshot save /srv/snapshot; kill -9 $(</tmp/pid); rm -r /srv/etcd2379
            etcdctl snapshot restore /srv/snapshot --data-dir /srv/etcd2379""")
        start_etcd(self.machine)

    def apply(self, damage):
        super().apply(f"{self.LEASE}etcdctl {damage}")

    def oracle(self):
        """The client asks over gRPC, and not through the gateway."""
        script = "etcdctl get --from-key '' -w json; etcdctl user get app || :; etcdctl role get reader || :"
        keys, *access = self.machine.run(script).splitlines()
        return access + [(one["key"], one.get("value")) for one in json.loads(keys)["kvs"] if "lease" not in one]


def test_generated_redis(generate):
    generate(Redis)


def test_generated_etcd(generate):
    generate(Etcd)


def test_a_password_that_is_only_a_hash_is_found_among_the_secrets_of_the_pod(machine):
    pod = "/var/lib/kubelet/pods/01234567-0123-0123-0123-0123456789ab"
    secret = f"{pod}/volumes/kubernetes.io~secret/users/default"
    machine.run(f"""mkdir -p $(dirname {secret}) {pod}/data /srv/redis; echo wrong >{secret}
        echo "user default on #$(printf right | sha256sum | cut -c-64) ~* +@all" >/srv/users.acl
        mkdir -p /etc/redis; echo aclfile /srv/users.acl >/etc/redis/own.conf""")
    server = f"mount --bind {pod}/data /srv/redis; {REDIS} /etc/redis/own.conf"
    machine.serve(f"exec unshare --mount sh -c '{server}'", until=f"{CLI} -e set page:1 a")
    assert "the Secrets of its pod" in machine.read("redis")["server Redis"]["doubt"]
    machine.run(f"echo right >{secret}")
    assert machine.read("redis")["keyspace page:*"]["count"] == 1
