"""What the real CoreDNS makes of the ConfigMap `coredns-custom`. Tests/Cases/charts.yml has it in a cluster."""

import json
import random
import re
import sys
from pathlib import Path

import pytest
from gitops import coredns

TOP = Path(__file__).parents[3]
RECONCILE = """import json, sys, types
from gitops import coredns
coredns.reconcile(types.SimpleNamespace(find=lambda _: {"data": json.load(sys.stdin)}))"""
UPSTREAM = ". {\nbind 127.0.0.9\nhosts /dev/null {\n10.77.0.2 db.acme.test\n}\n}\n"
RESTART = """#!/bin/sh
setsid -f sh -c 'echo $$ >/run/coredns; exec coredns -conf /etc/gitops/Corefile' >/tmp/log 2>&1"""


def asking(name):
    return f"unshare --mount sh -c 'mount --bind of-pod /etc/resolv.conf && getent ahostsv4 {name}'"


@pytest.fixture
def given(isolation, conda):
    """Gives some files to the base's CoreDNS, without Kubernetes. Returns its error, and the address of a name."""
    spec = re.search(r"conda: (coredns=\S+)", (TOP / "Fixtures/cluster/profile.yml").read_text())[1]
    corefile = (TOP / "Fixtures/one-node/build/files/etc/gitops/Corefile").read_text()
    isolation.variables |= {"PATH": "/usr/local/bin:/usr/sbin:/usr/bin", "PYTHONPATH": f"{TOP}/Sources/Python"}
    isolation.run(f"""mkdir -p /usr/local/bin /etc/coredns {coredns.FOLDER}; ln -s {coredns.FOLDER} /etc/coredns/custom
        ln -s {conda(spec)}/coredns /usr/local/bin; ip address add 10.43.0.10/32 dev lo
        echo nameserver 127.0.0.9 >/etc/resolv.conf; echo nameserver 10.43.0.10 >of-pod""")
    isolation.run("cat >/etc/gitops/Corefile", re.sub(r"(?s)kubernetes cluster.*?}", "", corefile))
    isolation.run("install /dev/stdin /usr/local/bin/systemctl", RESTART)
    isolation.run("cat >upstream", UPSTREAM)
    isolation.serve("coredns -conf upstream", until="getent ahostsv4 db.acme.test")

    def answer(files, name):
        isolation.run(f"{sys.executable} -Bc '{RECONCILE}'", json.dumps(files))
        error = json.loads(isolation.run(f"cat {coredns.RESULT}"))["error"]
        isolation.serve("test -e /run/coredns || systemctl", until=asking("db.acme.test"))
        return error, isolation.run(asking(name)).split()[0]

    return answer


@pytest.mark.parametrize(
    ("files", "name", "address"),
    [
        (
            {"git.override": "rewrite name git.acme.test traefik.kube-system.svc.cluster.local"},
            "git.acme.test",
            "10.77.0.1",
        ),
        (
            {"nas.server": "home.test:53 { # ours\n hosts {\n  10.77.0.3 nas.home.test\n }\n}"},
            "nas.home.test",
            "10.77.0.3",
        ),
        (
            {"home.server": "acme.test:53 {\n cache 30\n forward . 192.0.2.1 192.0.2.2:53\n}"},
            "db.acme.test",
            "10.77.0.2",
        ),
        ({"up.override": "forward . tls://192.0.2.1 {\n tls_servername dns.test\n}"}, "db.acme.test", "10.77.0.2"),
    ],
)
def test_the_files_take_effect(given, files, name, address):
    assert given(files, name) == (None, address)


@pytest.mark.parametrize(
    ("files", "words"),
    [
        ({"nas.override": "hosts {\n 10.77.0.3 nas.home.test\n fallthrough\n}"}, "only be used once"),
        ({"metrics.override": "prometheus :9154"}, "only be used once"),
        ({"loop.override": "loop"}, "only be used once"),
        ({"home.server": "acme.test:53 {\n foward . 192.0.2.1\n}"}, "Unknown directive 'foward'"),
        ({"home.server": "acme.test:53 {\n forward . 192.0.2.1 pihole\n}"}, "pihole"),
    ],
)
def test_a_wrong_file_is_named_and_the_next_start_does_without_it(given, files, words):
    error, address = given(files, "db.acme.test")
    assert words in error and address == "10.77.0.2"


def test_each_server_gets_one_address_and_no_line_is_lost():
    chance = random.Random(1)
    inner = ["errors", "hosts {\n10.0.0.1 a\n}", "# a {", 'template IN A {\nanswer "{{ .Name }} 60 IN A 10.0.0.1"\n}']
    for _ in range(200):
        heads = chance.choices(["a.test:53 {", "a.test b.test {  # }", "(snippet) {"], k=chance.randrange(1, 4))
        text = "".join("\n".join([head, *chance.sample(inner, chance.randrange(5)), "}\n"]) for head in heads)
        changed = coredns.on_own_address(text)
        assert changed.replace("bind 10.43.0.10\n", "") == text
        assert changed.count("bind") == len(heads) - heads.count("(snippet) {")
