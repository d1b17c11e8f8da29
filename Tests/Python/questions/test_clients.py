"""Asks real servers as a client does. Tests/Cases has the questions that need a whole lab."""

import pytest

from Tests.Python.readers import test_mariadb, test_postgres, test_vault

CERTIFICATES = """cd /opt
    new() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $1.key -out $1.crt "${@:2}"; }
    by() { new $1 -subj /CN=$2 -CA $3.crt -CAkey $3.key -addext authorityKeyIdentifier=keyid "${@:4}"; }
    export OPENSSL_CONF=/dev/null
    authority=(-addext basicConstraints=CA:TRUE)
    for side in own foreign; do
        new $side-root -subj /CN=root "${authority[@]}"
        by $side-middle middle $side-root "${authority[@]}"
        by $side box $side-middle -addext subjectAltName=DNS:box
    done
    by renewed box own-middle -addext subjectAltName=DNS:box
    by nameless box own-middle"""
# PostgreSQL 17 with TLS answers a handshake at once. This gives an older server the same habit.
DIRECT_TLS = r"""import socket, socketserver, subprocess
class Front(socketserver.BaseRequestHandler):
    def handle(self):
        if self.request.recv(1, socket.MSG_PEEK) == b"\x16":
            return self.request.recv(4096), self.request.sendall(b"\x16\x03\x03")
        with socket.create_connection(("127.0.0.1", 5432)) as server:
            with subprocess.Popen(["cat"], stdin=server, stdout=self.request):
                subprocess.run(["cat"], stdin=self.request, stdout=server)
                server.shutdown(socket.SHUT_WR)
socketserver.ThreadingTCPServer(("", 5433), Front).serve_forever()"""
REDIRECT = """import http.server
class Site(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(301)
        self.send_header("Location", "https://erp.exmaple.lab/")
        self.end_headers()
http.server.HTTPServer(("", 80), Site).serve_forever()"""

# It knows one mailbox, relays while /srv/open exists, and has a broken table while /srv/broken does.
MAIL = r"""import os, socketserver
class Mail(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 box.test ESMTP\r\n")
        for line in self.rfile:
            is_taken = b"postmaster@box.test" in line or os.path.exists("/srv/open")
            code = 451 if os.path.exists("/srv/broken") else 250 if is_taken else 550
            self.wfile.write(b"%d So\r\n" % (code if b"rcpt" in line.lower() else 250))
socketserver.ThreadingTCPServer(("", 25), Mail).serve_forever()"""


def strangers(machine, port):
    return machine.ask()[f"strangers on port {port}"]["grants"]


def serve_pages(machine, index):
    machine.run("cd /srv; touch a.html b.html; cat >index.html", index)
    machine.serve("cd /srv; exec python3 -m http.server 80", until="curl -s localhost")


def test_a_missing_page_matters_only_while_it_is_linked(machine):
    serve_pages(machine, '<a href="a.html#top"></a><img src="/b.html"><a href="http://elsewhere.example/"></a>')
    assert machine.outcomes("page") == {f"page http://box/{name}": "works" for name in ("", "a.html", "b.html")}
    machine.run("cd /srv; rm a.html b.html; echo '<a href=a.html>' >index.html")
    missing = {name: one["matters"] for name, one in machine.ask().items() if one["outcome"] == "missing"}
    assert missing == {"page http://box/a.html": True, "page http://box/b.html": False}


def test_no_more_than_the_stated_number_of_pages_is_asked(machine):
    serve_pages(machine, "".join(f'<a href="a.html?{number}">' for number in range(100)) + "<a href=b.html>")
    pages = machine.outcomes("page")
    assert len(pages) == 40 and "page http://box/b.html" in pages


def test_a_redirect_names_its_host(machine):
    machine.serve(f"exec python3 -c '{REDIRECT}'", until="curl -s localhost")
    assert machine.ask()["page http://box/"]["otherHost"] == "erp.exmaple.lab"


def test_a_udp_server_is_named_and_a_client_is_not(machine):
    script = """import socket, time
held = [socket.socket(type=socket.SOCK_DGRAM) for _ in range(3)]
for one, address in zip(held, [("", 0), ("127.0.0.1", 323), ("", 7007)]):
    one.bind(address)
time.sleep(600)"""
    machine.serve(f"exec python3 -c '{script}'", until="ss -Hlun | grep :7007")
    answers = machine.step({"step": "overview", "place": "box", "views": {}})["answers"]
    assert [(one["kind"], one["port"], one["service"]) for one in answers] == [("udp", 7007, "python3")]


@pytest.mark.parametrize(
    ("target", "outcome"),
    [
        ("web.home.test", "works"),
        ("elsewhere.example", "works"),
        ("wbe.home.test", "missing"),
        ("mx.home.test", "missing"),
    ],
)
def test_an_alias_must_lead_to_a_record(machine, target, outcome):
    def outcomes(target):
        zone = "--auth-server=ns.home.test,lo --auth-zone=home.test --mx-host=mx.home.test,web.home.test"
        names = f"--host-record=web.home.test,192.0.2.9 --cname=www.home.test,{target}"
        machine.serve(
            f"echo $$ >/opt/pid; exec dnsmasq --no-daemon --no-resolv {zone} {names}", until="ss -Hltn | grep :53"
        )
        found = machine.outcomes("name")
        machine.run("kill $(cat /opt/pid); while ss -Hltn | grep :53; do sleep 0.05; done")
        return [found[f"name www.home.test (A over {transport})"] for transport in ("UDP", "TCP")]

    machine.run("echo www.home.test >/etc/mailname")
    assert outcomes("web.home.test") == ["works"] * 2
    assert outcomes(target) == [outcome] * 2


def test_a_name_is_asked_over_both_transports(machine):
    machine.run("echo 192.0.2.9 printer.home.test >>/etc/hosts")
    machine.serve("exec dnsmasq --no-daemon --no-resolv", until="ss -Hltn | grep :53")
    assert list(machine.outcomes("name").values()) == ["works"] * 2
    machine.run("nft 'table ip wall { chain in { type filter hook input priority 0; udp dport 53 drop; }; }'")
    assert machine.outcomes("name") == {
        "name printer.home.test (A over UDP)": "silent",
        "name printer.home.test (A over TCP)": "works",
    }


@pytest.mark.parametrize("has_root", [True, False], ids=["root in the lab", "root only at the clients"])
def test_a_certificate_must_lead_to_the_same_authority(machine, has_root):
    def outcome(leaf, middle):
        chain = f"-cert_chain {middle}.crt" if middle else ""
        server = (
            f"cd /opt; echo $$ >pid; exec openssl s_server -www -accept 443 -cert {leaf}.crt -key {leaf}.key {chain}"
        )
        machine.serve(server, until="ss -Hltn | grep :443")
        found = machine.outcomes("certificate")["certificate for box on port 443"]
        machine.run("kill $(cat /opt/pid); while ss -Hltn | grep :443; do sleep 0.05; done")
        return found

    machine.run(CERTIFICATES + "; cp own-root.crt /safe/ca.pem" * has_root)
    assert outcome("own", "own-middle") == outcome("renewed", "own-middle") == "works"
    assert outcome("nameless", "own-middle") == "broken"
    machine.run("cp /opt/foreign-root.crt /safe/ca.pem")
    assert outcome("own", None) == outcome("foreign", "foreign-middle") == "broken"


def test_postgres_is_asked_without_the_operators_password(machine):
    test_postgres.start(
        machine, login="scram-sha-256", around="echo \"listen_addresses='*'\" >>/srv/pg/postgresql.conf; exec"
    )
    machine.variables["PGPASSWORD"] = "right"
    assert strangers(machine, 5432) == []
    machine.run(
        "sed -i s/scram-sha-256/trust/ /srv/pg/pg_hba.conf\n" + test_postgres.sql("SELECT pg_reload_conf()", "postgres")
    )
    assert strangers(machine, 5432) == ["log in to postgres as postgres"]


def test_postgres_is_asked_also_if_it_takes_tls_at_once(machine):
    test_postgres.start(machine)
    machine.serve(f"exec python3 -c '{DIRECT_TLS}'", until="ss -Hltn | grep :5433")
    assert strangers(machine, 5433) == ["log in to postgres as postgres"]


def test_mariadb_admits_only_an_account_without_a_password(machine):
    test_mariadb.start(machine)
    assert strangers(machine, 3306) == []
    machine.run(test_mariadb.sql("ALTER USER root@localhost IDENTIFIED BY ''"))
    assert strangers(machine, 3306) == ["log in as root"]


def test_redis_admits_a_stranger_once_it_has_no_password(machine):
    machine.serve("exec -a redis-server redis-check-rdb --requirepass made-up", until="ss -Hltn | grep :6379")
    assert strangers(machine, 6379) == []
    machine.run("redis-cli -a made-up config set requirepass ''")
    assert strangers(machine, 6379) == ["read keys"]


def test_vault_says_what_a_role_may_do(machine):
    def grants(pattern):
        machine.run(test_vault.LOGIN + "bao policy write app -", f'path "{pattern}" {{ capabilities = ["read"] }}')
        answers = machine.ask(vault=test_vault.ADDRESS, ownSecrets=["kv/ledger/"])
        return answers["role auth/approle/role/app"]["grants"]

    test_vault.start(machine, "bao")
    machine.run(f"""{test_vault.LOGIN} bao secrets enable kv
        for name in app bank ledger/1; do bao write kv/$name a=b; done
        bao auth enable approle; bao write auth/approle/role/app token_policies=app
        bao secrets enable transit; bao write -f transit/keys/card""")
    assert grants("kv/app") == ["read kv/app"]
    assert grants("kv/*") == ["read kv/app", "read kv/bank"]
    assert grants("transit/decrypt/*") == ["read transit/decrypt/card"]


def test_vault_says_who_may_change_vault_itself(machine):
    def grants(*patterns):
        policy = "\n".join(f'path "{one}" {{ capabilities = ["update"] }}' for one in patterns)
        machine.run(test_vault.LOGIN + "bao policy write app -", policy)
        return machine.ask(vault=test_vault.ADDRESS)["role auth/approle/role/app"]["grants"]

    test_vault.start(machine, "bao")
    machine.run(f"{test_vault.LOGIN} bao auth enable approle; bao write auth/approle/role/app token_policies=app")
    assert grants("auth/token/renew-self", "auth/token/create", "sys/leases/revoke") == []
    assert grants("sys/policy/*", "sys/mounts/+") == ["update sys/mounts/+", "update sys/policy/*"]


def test_vault_says_which_paths_give_a_secret_and_who_may_log_in(machine):
    test_vault.start(machine, "bao")
    machine.run(f"""{test_vault.LOGIN} bao secrets enable -path=kv kv-v2; bao auth enable kubernetes
        bao write auth/kubernetes/role/app bound_service_account_names=app,job bound_service_account_namespaces=shop
        bao secrets enable totp; bao write totp/keys/bank generate=true issuer=bank account_name=me
        until bao kv put kv/app a=b; do sleep 0.1; done""")
    answers = machine.ask(vault=test_vault.ADDRESS)
    secrets = set(answers["paths"]["grants"]) - set(answers["paths without a secret"]["grants"])
    assert secrets == {"kv/data/app", "totp/code/bank"}
    assert answers["role auth/kubernetes/role/app"]["accounts"] == ["shop/app", "shop/job"]


def test_mail_that_is_put_off_is_refused_and_an_open_relay_is_named(machine):
    machine.run("cat >/opt/mail.py", MAIL)
    machine.serve("exec python3 /opt/mail.py", until="exec 3<>/dev/tcp/127.0.0.1/25")
    name = "mail for postmaster@box.test on port 25"
    assert machine.outcomes("recipient") == {name: "works"} and strangers(machine, 25) == []
    machine.run("touch /srv/open")
    assert strangers(machine, 25) == ["send mail to other domains"]
    machine.run("touch /srv/broken")
    assert machine.outcomes("recipient") == {name: "refused"}
