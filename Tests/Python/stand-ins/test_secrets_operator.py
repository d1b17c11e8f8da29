"""The stand-in against OpenBao, which has Vault's API, and a cluster in memory. Tests/Labs has a real one."""

import base64
import copy
import json
import socket
import subprocess
import time
from itertools import pairwise
from types import SimpleNamespace

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from gitops import access, leases, vault
from gitops.kube import Kube, Missing, eventually, new, path_of, secret
from gitops.status import Findings
from gitops.vso import delivery
from gitops.vso.controller import Controller, Settings
from gitops.vso.sources import SECRET_KINDS, VSO, Sources

KEY = Ed25519PrivateKey.generate()
LOGIN = {"method": "kubernetes", "mount": "kubernetes", "kubernetes": {"role": "app", "serviceAccount": "default"}}
WEB = [{"kind": "Deployment", "name": "web"}]


def signed_token(*_, **__):
    def encoded(data):
        return base64.urlsafe_b64encode(data).rstrip(b"=")

    parts = [{"alg": "EdDSA"}, {"sub": "app", "exp": int(time.time()) + 60}]
    text = b".".join(encoded(json.dumps(part).encode()) for part in parts)
    return (text + b"." + encoded(KEY.sign(text))).decode()


def configure_vault():
    # This method takes the same login as Kubernetes', but asks no cluster.
    vault.request("sys/auth/kubernetes", {"type": "jwt"})
    public = KEY.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()
    vault.request("auth/kubernetes/config", {"jwt_validation_pubkeys": [public], "jwt_supported_algs": ["EdDSA"]})
    policy = 'path "kv/data/*" {capabilities = ["read"]}'
    for path in ("ssh/creds/app", "sys/leases/revoke"):
        policy += f'\npath "{path}" {{capabilities = ["update"]}}'
    # This engine gives leases without a database.
    vault.request("sys/mounts/ssh", {"type": "ssh"})
    vault.request("ssh/roles/app", {"key_type": "otp", "default_user": "app", "cidr_list": "127.0.0.0/8"})
    vault.request("sys/policies/acl/app", {"policy": policy})
    role = {"role_type": "jwt", "user_claim": "sub", "bound_subject": "app", "token_policies": ["app"]}
    for name, more in {"app": {}, "batch": {"token_type": "batch"}}.items():
        vault.request(f"auth/kubernetes/role/{name}", role | more)
    for password in ("old", "new"):
        vault.put("kv/shop", {"user": "shop", "password": password}, may_mount=True)


@pytest.fixture(scope="module", autouse=True)
def unseal_key(openbao, tmp_path_factory):
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    settings = tmp_path_factory.mktemp("vault") / "settings.json"
    listener = {"tcp": {"address": f"127.0.0.1:{port}", "tls_disable": True}}
    settings.write_text(json.dumps({"disable_mlock": True, "storage": {"inmem": {}}, "listener": listener}))
    server = subprocess.Popen([openbao, "server", f"-config={settings}"], env={"HOME": settings.parent})
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(vault, "ADDRESS", ("127.0.0.1", port))
            patch.setattr(vault, "account_token", signed_token)
            eventually("Vault answers", lambda: vault.request("sys/init", token=""), 60)
            keys = vault.request("sys/init", {"secret_shares": 1, "secret_threshold": 1}, token="")
            patch.setattr(vault, "keys", lambda: keys)
            vault.request("sys/unseal", {"key": keys["keys"][0]})
            configure_vault()
            yield keys["keys"][0]
    finally:
        server.kill()
        server.wait()


class Cluster(Kube):
    def __init__(self, *items):
        self.items, self.restarts = {path_of(item): item for item in items}, 0
        self.advance = Controller(self, Settings(SECRET_KINDS, [], "operator")).advance

    def all(self, version, kind, namespace=None):
        return [copy.deepcopy(item) for item in self.items.values() if item["kind"] == kind]

    def request(self, method, url, body=None, content=None):
        self.restarts += url.endswith("/deployments/web")
        if method in ("POST", "PUT"):
            self.items[path_of(body)] = body
        elif url not in self.items:
            raise Missing(url)
        elif method == "PATCH":
            self.items[url] |= body
        else:
            return self.items.pop(url) if method == "DELETE" else self.items[url]

    def problems(self):
        return Sources(self, "operator").refused + self.advance()["errors"]

    def values(self):
        assert self.problems() == []
        (item,) = self.all("v1", "Secret")
        return {key: base64.b64decode(value).decode() for key, value in item["data"].items()}


def auth(name="shop/login", **spec):
    return new(VSO, "VaultAuth", name, spec=LOGIN | spec)


def static(destination=None, **spec):
    spec = {"vaultAuthRef": "login", "type": "kv-v2", "mount": "kv", "path": "shop"} | spec
    spec["destination"] = {"name": "config", "create": True} | (destination or {})
    return new(VSO, "VaultStaticSecret", "shop/config", metadata={"uid": "1"}, spec=spec)


def dynamic(**spec):
    spec |= {"vaultAuthRef": "login", "mount": "ssh", "path": "creds/app", "params": {"ip": "127.0.0.1"}}
    spec["destination"] = {"name": "config", "create": True}
    return new(VSO, "VaultDynamicSecret", "shop/config", metadata={"uid": "1"}, spec=spec)


EXISTING = secret("shop/config", {"stale": "yes"}) | {"type": "Opaque"}
CONNECTION = new(VSO, "VaultConnection", "shop/vault", spec={"address": "http://vault:8200"})
SHARED = {"defaultAuthMethod": "kubernetes", "defaultMount": "kubernetes", "kubernetes": {"role": "app"}}
INHERITING = new(
    VSO,
    "VaultAuth",
    "shop/login",
    spec={"vaultAuthGlobalRef": {"name": "all", "namespace": "tools"}, "kubernetes": {"serviceAccount": "default"}},
)
REFUSED = {
    "`destination.create` is not true": [auth(), static({"create": None})],
    "`destination.overwrite` is not true": [auth(), static(), EXISTING],
    "VaultAuth tools/login does not have shop among": [auth("tools/login"), static(vaultAuthRef="tools/login")],
    "VaultAuthGlobal tools/all does not have shop": [
        INHERITING,
        new(VSO, "VaultAuthGlobal", "tools/all", spec=SHARED),
        static(),
    ],
    "names operator/default, but there is no such VaultAuth": [auth("shop/default"), static(vaultAuthRef=None)],
    "has no `serviceAccount`": [auth(kubernetes={"role": "app"}), static()],
    "no such VaultConnection": [auth(vaultConnectionRef="valut"), CONNECTION, static()],
    "no such SecretTransformation": [auth(), static({"transformation": {"transformationRefs": [{"name": "none"}]}})],
    "`spec.type` is missing": [auth(), static(type=None)],
    "`spec.refreshAfter` is 1d": [auth(), static(refreshAfter="1d")],
    "`spec.destination.create` must be true or false": [auth(), static({"create": "true"})],
}
ACCEPTED = {
    "an existing Secret": [auth(), static({"create": False}), EXISTING],
    "overwrite": [auth(), static({"overwrite": True}), EXISTING],
    "allowedNamespaces": [auth("tools/login", allowedNamespaces=["shop"]), static(vaultAuthRef="tools/login")],
    "the default login": [auth("operator/default"), static(vaultAuthRef=None)],
    "a global login": [
        INHERITING,
        new(VSO, "VaultAuthGlobal", "tools/all", spec=SHARED | {"allowedNamespaces": ["*"]}),
        static(),
    ],
    "more slashes": [auth(), static(mount="/kv/", path="/shop")],
}


@pytest.mark.parametrize("words", REFUSED)
def test_what_the_operator_refuses(words):
    cluster = Cluster(*REFUSED[words])
    (problem,) = cluster.problems()
    assert words in problem
    assert cluster.all("v1", "Secret") in ([], [EXISTING])


@pytest.mark.parametrize("name", ACCEPTED)
def test_what_it_accepts(name):
    values = Cluster(*ACCEPTED[name]).values()
    assert json.loads(values.pop("_raw")).keys() == {"data", "metadata"}
    assert values == {"user": "shop", "password": "new"}


def test_type_labels_version_and_filters():
    transformation = {"excludeRaw": True, "transformationRefs": [{"name": "short"}]}
    wanted = {"type": "kubernetes.io/basic-auth", "labels": {"app": "shop"}, "transformation": transformation}
    cluster = Cluster(
        auth(), static(wanted, version=1), new(VSO, "SecretTransformation", "shop/short", spec={"excludes": ["^us"]})
    )
    assert cluster.values() == {"password": "old"}
    (item,) = cluster.all("v1", "Secret")
    assert (item["type"], item["metadata"]["labels"]["app"]) == (wanted["type"], "shop")


def test_a_renamed_destination_leaves_no_secret_behind():
    cluster = Cluster(auth(), item := static())
    cluster.advance()
    item["spec"]["destination"]["name"] = "renamed"
    cluster.advance()
    assert [one["metadata"]["name"] for one in cluster.all("v1", "Secret")] == ["renamed"]


def test_a_field_without_effect_is_named():
    assert Sources(Cluster(auth(namespace="team"), static(refreshAftre="1s")), None).remarks == [
        "VaultStaticSecret shop/config: the operator has no field `spec.refreshAftre`",
        "VaultAuth shop/login: the lab does not implement `spec.namespace`",
    ]


def test_a_refusal_fails():
    project = SimpleNamespace(applied=[], stand_ins={"kinds": [], "secrets": {}})
    leases.judge(Cluster(auth(), static(vaultAuthRef="lgoin")), project, [], findings := Findings(), helps=False)
    said = [
        "VaultStaticSecret shop/config: its vaultAuthRef names shop/lgoin, but there is no such VaultAuth "
        "(found: shop/login); production's operator refuses this too"
    ]
    assert (findings.failing, findings.notes) == (said, [])


@pytest.mark.parametrize(
    ("role", "path", "refusals"),
    [
        ("app", "kv/shop", 0),
        ("app", "/kv/data/shop", 0),
        ("batch", "kv/data/shop", 0),
        ("app", "kv/metadata/shop", 1),
        ("app", "other/shop", 1),
    ],
)
def test_a_path_is_checked_as_the_agent_reads_it(role, path, refusals):
    notes = {"vault.hashicorp.com/role": role, "vault.hashicorp.com/agent-inject-secret-config": path}
    pod = new("v1", "Pod", "shop/web", metadata={"annotations": notes}, spec={"serviceAccountName": "default"})
    assert len(list(access.refusals(None, list(access.of_injector([pod]))))) == refusals


def test_after_a_seal_it_logs_in_again_and_a_new_value_restarts_the_targets(unseal_key):
    vault.put("kv/mail", {"password": "first"}, may_mount=False)
    cluster = Cluster(auth(), item := static(path="mail", refreshAfter="0.1s", rolloutRestartTargets=WEB))
    assert cluster.values()["password"] == "first"
    vault.request("sys/leases/revoke-prefix/auth/kubernetes", {})
    vault.request("sys/seal", {})
    eventually("it has noticed", lambda: "sealed" in str(cluster.problems()), 20)
    assert (item["status"]["conditions"][0]["status"], cluster.restarts) == ("False", 0)
    vault.request("sys/unseal", {"key": unseal_key})
    vault.put("kv/mail", {"password": "second"}, may_mount=False)
    eventually("it has logged in", lambda: not cluster.problems(), 40)
    assert (cluster.values()["password"], cluster.restarts) == ("second", 1)


@pytest.fixture
def clock(monkeypatch):
    clock = SimpleNamespace(now=0.0, monotonic=lambda: clock.now)
    monkeypatch.setattr(delivery, "time", clock)
    return clock


@pytest.fixture
def pauses(clock, monkeypatch):
    """Lets some seconds pass, and returns the pauses between the requests for one path of Vault."""
    requests, real = [], vault.request

    def request(path, *more, **named):
        requests.append((path, clock.now))
        return real(path, *more, **named)

    def measure(cluster, path, seconds, **options):
        requests.clear()
        for _ in range(seconds):
            cluster.advance(**options)
            clock.now += 1
        return [later - earlier for earlier, later in pairwise(when for asked, when in requests if asked == path)]

    monkeypatch.setattr(vault, "request", request)
    return measure


@pytest.mark.parametrize("field", ["annotations", "labels"])
def test_changed_metadata_brings_one_new_lease(field):
    cluster = Cluster(auth(), item := dynamic(rolloutRestartTargets=WEB))
    before = cluster.values()
    item["metadata"][field] = {"again": "1"}
    assert before != cluster.values() == cluster.values()
    assert cluster.restarts == 1


def test_an_annotation_restarts_nothing_if_the_value_is_the_same():
    cluster = Cluster(auth(), item := static(rolloutRestartTargets=WEB))
    before = cluster.values()
    item["metadata"]["annotations"] = {"again": "1"}
    assert (cluster.values(), cluster.restarts) == (before, 0)


def test_it_backs_off_from_the_start_in_each_outage(pauses, clock, unseal_key):
    cluster = Cluster(auth(), static(refreshAfter="1s"))
    for _ in range(2):
        assert cluster.problems() == []
        vault.request("sys/seal", {})
        try:
            assert pauses(cluster, "kv/data/shop", 300) == [5, 8, 12, 17, 26, 38, 57, 60, 60]
        finally:
            vault.request("sys/unseal", {"key": unseal_key})
        clock.now += 60


def test_a_failed_login_is_repeated_at_a_steady_pace(pauses):
    cluster = Cluster(auth(kubernetes={"role": "none", "serviceAccount": "default"}), static())
    assert set(pauses(cluster, "auth/kubernetes/login", 30)) == {5}


def test_a_deployment_does_not_wait_for_the_back_off(pauses):
    assert set(pauses(Cluster(auth(), static(path="none")), "kv/data/none", 30, hurries=True)) == {2}


@pytest.mark.parametrize("step", ["annotate", "delete the Secret"])
def test_a_runbook_can_end_the_back_off(clock, step):
    vault.put("kv/late", {"password": "first"}, may_mount=False)
    cluster = Cluster(auth(), item := static(path="late"))
    cluster.advance()
    version = vault.request("kv/data/late")["data"]["metadata"]["version"]
    vault.request("kv/delete/late", {"versions": [version]})
    clock.now += 60
    cluster.advance()
    vault.put("kv/late", {"password": "second"}, may_mount=False)
    assert cluster.problems()
    if step == "annotate":
        item["metadata"]["annotations"] = {"again": "1"}
    else:
        cluster.delete(path_of(EXISTING))
    assert cluster.values()["password"] == "second"


def test_a_deletion_revokes_the_lease_without_being_asked():
    def issued():
        return set(vault.request("sys/leases/lookup/ssh/creds/app?list=true")["data"]["keys"])

    # Vault does not answer with an empty list.
    vault.request("ssh/creds/app", {"ip": "127.0.0.1"})
    before, cluster = issued(), Cluster(auth(), item := dynamic())
    cluster.advance()
    (lease,) = issued() - before
    cluster.delete(path_of(item))
    cluster.advance()
    eventually("the lease is revoked", lambda: lease not in issued(), 5)
