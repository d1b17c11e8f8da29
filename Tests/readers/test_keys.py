"""Redis and etcd."""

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
