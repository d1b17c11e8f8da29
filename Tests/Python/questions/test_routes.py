"""Changes the routes of a real Traefik. A script stands in for kubectl."""

import importlib
import itertools
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from Tests.Python.questions.conftest import QuestionedMachine

conda = importlib.import_module("Tests.Python.stand-ins.conftest").conda

pytestmark = pytest.mark.slow

TRAEFIK = """exec /opt/traefik --global.checkNewVersion=false --api.insecure --entryPoints.traefik.address=:18080 \
    --entryPoints.web.address=:80 --entryPoints.websecure.address=:443 --entryPoints.websecure.http.tls \
    --entryPoints.websecure.http.middlewares=routed@file \
    --providers.file.directory=/srv/routes --providers.providersThrottleDuration=10ms"""
KUBECTL = """#!/bin/sh
cat /srv/$3.json 2>/dev/null || { echo "error: the server doesn't have a resource type" >&2; exit 1; }"""
MIDDLEWARES = {
    "routed": {"headers": {"customResponseHeaders": {"X-Routed-By": "traefik"}}},
    "home": {"headers": {"customRequestHeaders": {"X-Stand-In": "home"}}},
    "bouncer": {"headers": {"customRequestHeaders": {"X-Stand-In": "plugin"}}},
    "both": {"chain": {"middlewares": ["home", "bouncer"]}},
    "admins": {"basicAuth": {"users": ["admin:{SHA}w0mcJylzCn+AfvuGdqkty2+KP48="]}},
    "office": {"ipAllowList": {"sourceRange": ["127.0.0.0/8"]}},
    "secure": {"redirectScheme": {"scheme": "https"}},
    "short": {"redirectRegex": {"regex": r"^https://www\.(.*)", "replacement": "https://${1}"}},
}
SERVERS = {"links": "127.0.0.1", "links-again": "127.0.0.1", "shop": "127.0.0.2", "notice": "127.0.0.3"}
VERSIONS = itertools.count()
HOME = "middleware home@file"
LOST_GUARDS = re.compile("opened route (.*) reaches its app without (.*), unlike in the base")


def router(rule, *middlewares, service="links", **more):
    return {"rule": rule, "middlewares": middlewares, "service": service, "entryPoints": ["websecure"]} | more


def pod(name, image, ports=(), **spec):
    return name, {"containers": [{"image": image, "ports": ports}], **spec}


PODS = {"127.0.0.1": pod("links", "links:1"), "127.0.0.2": pod("shop", "web:1"), "127.0.0.3": pod("notice", "web:1")}
API = "Host(`go.test`) && PathPrefix(`/api/`)"
BASE = {
    "api": router(API, "home", priority=100),
    "open": router("Host(`go.test`) && PathRegexp(`/.+`)"),
    "orders": router("Host(`shop.test`) && !Method(`GET`)", "both", service="shop"),
    "shop": router("Host(`shop.test`)", service="shop"),
    "admin": router("Host(`shop.test`) && PathPrefix(`/admin`)", "admins", "office", service="shop", priority=90),
}


@pytest.fixture(scope="module")
def proxy(tmp_path_factory, conda):
    machine = QuestionedMachine(tmp_path_factory.mktemp("proxy"))
    shutil.copy(conda("traefik=3.7.1") / "traefik", machine.root / "opt")
    machine.run("mkdir -p /srv/routes /srv/www/api ~/.kube; touch ~/.kube/config")
    machine.run("install /dev/stdin /usr/local/kubectl", KUBECTL)
    machine.serve("cd /srv/www; exec python3 -m http.server 40000", until="curl -s localhost:40000")
    machine.serve(TRAEFIK, until="curl -s localhost:18080")
    yield machine
    machine.close()


def give_cluster(proxy, pods, specs):
    """`pods` has the name and the spec of the pod at each address, and `specs` those of some Services."""

    def named(name, **more):
        return {"namespace": "apps", "name": name, **more}

    objects = {
        "pods": [{"metadata": named(name), "spec": spec} for name, spec in pods.values()],
        "services": [{"metadata": named(name), "spec": spec} for name, spec in specs.items()],
        "endpointslices": [
            {
                "metadata": named(name, labels={"kubernetes.io/service-name": name}),
                "endpoints": [{"addresses": [address], "targetRef": {"name": pods[address][0]}}],
                "ports": [{"port": 40000}],
            }
            for name, address in SERVERS.items()
        ],
    }
    for kind, items in objects.items():
        proxy.run(f"cat >/srv/{kind}.json", json.dumps({"items": items}))


def deploy(proxy, routers, middlewares=None, pods=None, services=None):
    give_cluster(proxy, PODS | (pods or {}), services or {})
    version = f"version-{next(VERSIONS)}"
    settings = {
        "routers": {name: one for name, one in routers.items() if one},
        "middlewares": MIDDLEWARES | (middlewares or {}) | {version: MIDDLEWARES["routed"]},
        "services": {
            name: {"loadBalancer": {"servers": [{"url": f"http://{at}:40000"}]}} for name, at in SERVERS.items()
        },
    }
    script = f"""cat >/srv/new; mv /srv/new /srv/routes/all.yml
        timeout 30 sh -c 'until curl -fs localhost:18080/api/http/middlewares/{version}@file; do sleep 0.05; done'"""
    proxy.run(script, json.dumps({"http": settings, "tls": {"options": {"home": {"minVersion": "VersionTLS12"}}}}))


@pytest.fixture(scope="module")
def chosen(proxy):
    deploy(proxy, BASE)
    proxy.ask()
    return proxy.chosen, proxy.first_reply


def compared(proxy):
    """What the product says of each way that differs from the first reply, after the weight of that."""
    proxy.ask()
    replies = json.dumps({"before": proxy.first_reply, "after": proxy.reply})
    program = Path(os.environ["DRILLCTL"]).with_name("compare-answers")
    return subprocess.run([program], input=replies, capture_output=True, text=True, check=True).stdout.splitlines()


def lost_guards(proxy):
    found = filter(None, map(LOST_GUARDS.fullmatch, compared(proxy)))
    return {one[1]: re.split(", | and ", one[2]) for one in found}


def differences(proxy):
    """The ways that fail otherwise than by a lost guard; one that is only listed has a question mark."""
    found = (line.split(" ", 1) for line in compared(proxy) if not LOST_GUARDS.fullmatch(line))
    return [sentence + "?" * (weight == "listed") for weight, sentence in found]


HARMFUL = {
    "dropped": ({"api": router(API, priority=100)}, "https://go.test/api/"),
    "removed": ({"api": None}, "https://go.test/api/"),
    "disabled": ({"api": router(API, "hmoe", priority=100)}, "https://go.test/api/"),
    "lower priority": ({"api": router(API, "home", priority=1)}, "https://go.test/api/"),
    "narrower": ({"api": router("Host(`go.test`) && Path(`/api/`)", "home", priority=100)}, "https://go.test/api/a"),
    "one page": ({"new": router("Host(`go.test`) && Path(`/api/all`)", priority=200)}, "https://go.test/api/all"),
    "an ending": (
        {"new": router(r"Host(`go.test`) && PathRegexp(`\.json$`)", priority=200)},
        "https://go.test/api/.json",
    ),
    "a header": ({"new": router(API + " && Header(`A`, `b`)", priority=200)}, "https://go.test/api/ with header A b"),
    "another host": ({"new": router("Host(`new.test`)", service="links-again")}, "https://new.test/api/"),
    "below another site": (
        {"new": router("Host(`shop.test`) && PathPrefix(`/api/`) && Method(`GET`)")},
        "https://shop.test/api/",
    ),
    "plain HTTP": ({"open": BASE["open"] | {"entryPoints": ["web", "websecure"]}}, "http://go.test/api/"),
}
HARMLESS = {
    "renamed": {"api": None, "manage": router(API, "home", service="links-again", priority=100)},
    "further headers": {"open": BASE["open"] | {"middlewares": ["routed"]}},
    "a guarded new app": {"new": router("Host(`notice.test`)", "home", service="notice")},
    "an open page elsewhere": {"new": router("Host(`status.test`) && Path(`/healthz`)")},
    "a new app": {"new": router("Host(`notice.test`)", service="notice")},
    "a second guarded host": {"new": router("Host(`new.test`)", "home")},
    "a redirect to HTTPS": {"new": router("Host(`go.test`)", "secure", entryPoints=["web"])},
    "a redirect from www": {"new": router("Host(`www.go.test`)", "short")},
    "the guard in a parent": {
        "parent": {"rule": API, "middlewares": ["home"], "entryPoints": ["websecure"], "priority": 100},
        "api": {"rule": "PathPrefix(`/`)", "service": "links", "parentRefs": ["parent"]},
    },
}


@pytest.mark.parametrize("name", HARMFUL)
def test_a_stand_in_is_missed_however_it_is_lost(proxy, chosen, name):
    routers, request = HARMFUL[name]
    proxy.chosen, proxy.first_reply = chosen
    deploy(proxy, BASE | routers)
    assert lost_guards(proxy) == {request: [HOME]}


@pytest.mark.parametrize("name", HARMLESS)
def test_a_harmless_change_loses_no_guard(proxy, chosen, name):
    proxy.chosen, proxy.first_reply = chosen
    deploy(proxy, BASE | HARMLESS[name])
    assert lost_guards(proxy) == {} and differences(proxy) == []


@pytest.mark.parametrize(
    ("routers", "found"),
    [
        ({"shop": BASE["shop"] | {"middlewares": ["home"]}}, f"/ may now refuse clients, since it has got {HOME}"),
        (
            {"new": router("Host(`shop.test`) && Path(`/cart`) && Method(`GET`)", "office", service="shop")},
            "/cart may now refuse clients, since it has got a list of allowed addresses",
        ),
        (
            {"shop": router("Host(`shop.test`) && ClientIP(`127.0.0.0/8`)", service="shop", priority=1)},
            "/ now has a route only under further conditions",
        ),
        ({"orders": None, "shop": router("Host(`shop.test`) && Method(`GET`)", service="shop")}, "/ with method POST"),
    ],
    ids=["a stand-in", "one page", "a rule for addresses", "only GET"],
)
def test_a_route_must_not_shut_a_client_out(proxy, chosen, routers, found):
    proxy.chosen, proxy.first_reply = chosen
    deploy(proxy, BASE | routers)
    (only,) = differences(proxy)
    assert only.startswith(f"route https://shop.test{found}")


@pytest.mark.parametrize(
    ("routers", "pods", "found"),
    [
        ({"new": router("Host(`shop.test`)", service="notice")}, {}, "has equal routes to apps/notice and apps/shop"),
        ({"shop": router("Host(`shop.test`)", service="notice")}, {}, "now goes to apps/notice, and went to apps/shop"),
        ({}, {"127.0.0.2": pod("store", "other:1")}, "now goes to apps/store, and went to apps/shop"),
        ({}, {"127.0.0.2": pod("store", "web:2")}, None),
        ({"new": router("Host(`go.test`) && PathRegexp(`/.+`)", service="links-again")}, {}, None),
    ],
    ids=["equal routes", "another Service", "another workload", "renamed", "equal routes to one app"],
)
def test_a_request_must_keep_its_app(proxy, chosen, routers, pods, found):
    proxy.chosen, proxy.first_reply = chosen
    deploy(proxy, BASE | routers, pods=pods)
    assert [one.partition(", so ")[0] for one in differences(proxy)[:1]] == (
        [f"route https://shop.test/ {found}"] if found else []
    )


def test_a_new_host_may_leave_a_route_for_any_host(proxy):
    proxy.chosen = None
    rest = {"rest": router("PathPrefix(`/`)", service="notice", priority=1)}
    deploy(proxy, rest)
    proxy.ask()
    deploy(proxy, rest | {"shop": BASE["shop"]})
    assert differences(proxy) == []


NODE_PORT = {"type": "NodePort", "ports": [{"port": 80, "nodePort": 30080}]}
BALANCER = NODE_PORT | {"type": "LoadBalancer"}


@pytest.mark.parametrize(
    ("cluster", "way"),
    [
        ({"services": {"links-again": NODE_PORT}}, "node port for port 80 of apps/links-again"),
        ({"services": {"links": BALANCER}}, "load balancer for port 80 of apps/links"),
        ({"pods": {"127.0.0.1": pod("links", "links:1", hostNetwork=True)}}, "host port 40000 of apps/links"),
        (
            {"pods": {"127.0.0.1": pod("links", "links:1", [{"containerPort": 40000, "hostPort": 81}])}},
            "host port 81 of apps/links",
        ),
        ({"pods": {"127.0.0.1": pod("links", "links:1", [{"containerPort": 22, "hostPort": 2222}])}}, None),
        ({"services": {"notice": NODE_PORT}}, None),
    ],
)
def test_a_new_port_must_not_serve_a_guarded_page(proxy, chosen, cluster, way):
    proxy.chosen, proxy.first_reply = chosen
    deploy(proxy, BASE, **cluster)
    assert differences(proxy) == ([f"{way} serves https://go.test/api/ without {HOME}"] if way else [])


def test_a_port_of_the_base_may_stay_and_excuses_no_route(proxy):
    proxy.chosen = None
    deploy(proxy, BASE, services={"links": NODE_PORT})
    assert differences(proxy) == []
    deploy(proxy, BASE | HARMFUL["another host"][0], services={"links": BALANCER})
    assert differences(proxy) == [] and lost_guards(proxy) == {"https://new.test/api/": [HOME]}


@pytest.mark.parametrize(
    ("entries", "found"),
    [
        (["127.0.0.0/8", "::/0"], "now lets in ::/0, unlike in the base"),
        (["0.0.0.0/1", "128.0.0.0/1"], "now lets in 0.0.0.0/1, 128.0.0.0/1, unlike in the base"),
        (["127.0.0.0/8", "10.0.0.0/8", "9.9.9.9"], "now lets in 10.0.0.0/8, 9.9.9.9/32, unlike in the base?"),
        (["127.0.0.0/9", "127.128.0.0/9"], None),
        (["127.0.0.1"], "no longer lets in all of 127.0.0.0/8"),
    ],
)
def test_a_list_of_addresses_counts_by_what_it_lets_in(proxy, chosen, entries, found):
    proxy.chosen, proxy.first_reply = chosen
    deploy(proxy, BASE, {"office": {"ipAllowList": {"sourceRange": entries}}})
    assert differences(proxy) == ([f"route https://shop.test/admin {found}"] if found else [])


def test_an_edited_middleware_counts_by_what_it_does(proxy, chosen):
    proxy.chosen, proxy.first_reply = chosen
    edited = {"both": {"chain": {"middlewares": ["home"]}}, "office": MIDDLEWARES["routed"]}
    # A real guard takes the place of its stand-in, and another one gets a new name.
    kept = {"home": MIDDLEWARES["admins"], "staff": MIDDLEWARES["admins"]}
    deploy(proxy, BASE | {"admin": BASE["admin"] | {"middlewares": ["staff", "office"]}}, edited | kept)
    assert {guard for guards in lost_guards(proxy).values() for guard in guards} == {
        "middleware bouncer@file",
        "a list of allowed addresses",
    }


@pytest.mark.parametrize(
    ("guarded", "lost"),
    [
        ({"api": router(API, tls={"options": "home"})}, "TLS options home@file"),
        (HARMLESS["the guard in a parent"], HOME),
    ],
    ids=["TLS options", "parent"],
)
def test_a_guard_outside_the_routers_own_list_counts(proxy, guarded, lost):
    proxy.chosen = None
    deploy(proxy, guarded)
    assert lost_guards(proxy) == {}
    deploy(proxy, {"api": router(API)})
    assert lost_guards(proxy) == {"https://go.test/api/": [lost]}


def test_a_route_for_plain_http_is_asked_although_its_port_takes_tls(proxy):
    proxy.chosen = None
    deploy(proxy, {"plain": router("Host(`box`)", entryPoints=["web"])})
    assert proxy.outcomes("page")["page http://box/"] == "works"


def test_the_paths_of_an_ingress_route_are_asked_and_must_stay(proxy):
    rule = "Host(`go.test`) && (PathPrefix(`/api/`) || PathRegexp(`^/v[1-9]/`))"
    listed = json.dumps({"items": [{"spec": {"routes": [{"match": rule}]}}]})
    proxy.run("cat >/srv/ingressroutes.traefik.io.json", listed)

    def answers(routers):
        deploy(proxy, routers)
        found = proxy.ask()
        pages = [found[f"page https://go.test/{path}"] for path in ("api/", "v1/")]
        return [(page["outcome"], page["isRouted"], page["matters"]) for page in pages]

    proxy.chosen = None
    assert answers({"api": router(rule)}) == [("works", True, True), ("missing", True, True)]
    assert answers({"api": router(rule, "hmoe")}) == [("missing", None, True)] * 2
