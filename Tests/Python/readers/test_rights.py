"""What a new login may do, as a real Vault and a real API server say."""

import json
from random import Random

import cluster_tools
import pytest

from Tests.Python.readers import test_kubernetes, test_vault
from Tests.Python.readers.test_vault import ADDRESS, LOGIN

READS, WRITES = "read secrets in kvv2/", "write to kvv2/"
# For each policy, its rules, and what a login or a token with it may do to what was there before.
POLICIES = {
    "slash": ({"/kvv2/*": "read"}, [READS]),
    "any-mount": ({"+/creds/*": "read"}, ["read secrets in database/"]),
    "destroy": ({"kvv2/destroy/*": "update"}, [WRITES]),
    "metadata": ({"kvv2/metadata/*": "delete"}, [WRITES]),
    "policies": ({"sys/policies/acl/*": "update"}, ["write to sys/"]),
    "last": ({"kvv2/data/many/250": "read"}, [READS]),
    "one-segment": ({"kvv2/data/+": "read"}, []),
    "own-folder": ({"kvv2/data/{{identity.entity.name}}/*": "read"}, []),
    "denied": ({"kvv2/data/erp/*": "read", "kvv2/data/erp/config": "deny"}, []),
    "observer": ({"kvv2/metadata/*": "read", "sys/mounts": "read", "auth/token/create": "update"}, []),
    "new-secret": ({"kvv2/data/new/*": "read"}, []),
}


@pytest.fixture(params=["bao", "vault"])
def vault(machine, request):
    """It has more paths than one request can take."""
    if request.param == "vault":
        cluster_tools.install(machine, "vault", "vault")
        test_vault.start(machine, "/usr/local/vault", "disable_mlock = true")
    else:
        test_vault.start(machine, "bao")
    machine.run(f"""{LOGIN} bao secrets enable -path kvv2 kv-v2; bao secrets enable database; bao auth enable approle
        bao write database/roles/erp db_name=erp creation_statements=none
        until bao kv put kvv2/erp/config a=1; do :; done
        curl -fsS --oauth2-bearer $VAULT_TOKEN '{ADDRESS}/v1/kvv2/data/many/[1-250]' -d '{{"data": {{"a": 1}}}}'""")
    return machine


def test_vault_says_what_a_login_and_a_token_may_do(vault):
    before = vault.read("vault", vault=ADDRESS)
    expected = {}
    for name, (rules, deeds) in POLICIES.items():
        text = json.dumps({"path": {path: {"capabilities": [verb]} for path, verb in rules.items()}})
        script = f"""{LOGIN} bao policy write {name} -; bao write auth/approle/role/{name} token_policies={name}
            bao token create -policy {name} -no-default-policy -period 24h; bao token create -policy {name} -ttl 1h"""
        vault.run(script, text)
        if deeds:
            expected |= {f"vault: login auth/approle/role/{name}": deeds, f"vault: token 1 with {name}": deeds}
    vault.run(f"{LOGIN} bao kv put kvv2/new/config a=1")
    stored = f"{LOGIN} bao list auth/token/accessors; bao list identity/entity/id || true"
    earlier = vault.run(stored)
    after = vault.read("vault", vault=ADDRESS)
    assert before.unread + after.unread == [] and before.access_gained_in(after) == expected
    assert vault.run(stored) == earlier


def test_a_token_has_the_rights_of_its_identity(vault):
    vault.run(
        f"""{LOGIN} bao policy write own -
        bao write auth/token/roles/people allowed_entity_aliases='*' token_period=24h
        mount=$(bao read -field=accessor sys/auth/token)
        for name in erp ann; do
            id=$(bao write -field=id identity/entity name=$name)
            bao write identity/entity-alias name=$name canonical_id=$id mount_accessor=$mount
        done""",
        'path "kvv2/data/{{identity.entity.name}}/*" { capabilities = ["read"] }',
    )
    before = vault.read("vault", vault=ADDRESS)
    for name, deeds in ("ann", []), ("erp", [[READS]]):
        vault.run(f"{LOGIN} bao token create -role people -policy own -entity-alias {name}")
        assert list(before.access_gained_in(vault.read("vault", vault=ADDRESS)).values()) == deeds


def rule(verbs, resources, group="", **more):
    return {"apiGroups": [group], "verbs": verbs.split(), "resources": resources.split()} | more


# For each role, its rule, and what its subject may do to what was there before.
ROLES = {
    "old-secret": (rule("get", "secrets", resourceNames=["login"]), ["read secrets"]),
    "any-exec": (rule("create", "*/exec"), ["enter containers"]),
    "argo": (rule("*", "*", "argoproj.io"), ["start pods", "delete data"]),
    "operator": (rule("*", "*", "own.test"), ["delete nodes.own.test", "delete secrets.own.test"]),
    "new-secret": (rule("get", "secrets", resourceNames=["new"]), []),
    "metrics": (rule("*", "*", "metrics.k8s.io"), []),
    "same-name": (rule("get", "secrets", "own.test"), []),
    "observer": (rule("get list watch", "pods pods/log"), []),
}


@pytest.fixture
def cluster(machine):
    cluster = test_kubernetes.Kubernetes(machine)
    cluster.start()
    cluster.fill(Random(0))
    return machine


def test_kubernetes_says_what_a_subject_may_do(cluster):
    cluster.run("kubectl create clusterrolebinding argo --clusterrole cluster-admin --serviceaccount shop:argo-cd")
    before = cluster.read("kubernetes")
    expected = {}
    for name, (own, deeds) in ROLES.items():
        role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": name}}
        script = f"kubectl create -f -; kubectl create rolebinding {name} --role {name} --serviceaccount shop:{name}"
        cluster.run(script, json.dumps(role | {"rules": [own]}))
        if deeds:
            expected[f"kubernetes: RoleBinding shop/{name}"] = [f"let shop/{name} {deed}" for deed in deeds]
    cluster.run("""kubectl create secret generic new; kubectl create namespace new
        kubectl -n new create rolebinding all --clusterrole cluster-admin --user ann
        kubectl create rolebinding again --clusterrole cluster-admin --serviceaccount shop:argo-cd
        kubectl delete clusterrolebinding argo
        kubectl create clusterrolebinding renamed --clusterrole cluster-admin --serviceaccount shop:argo-cd""")
    after = cluster.read("kubernetes")
    assert before.unread + after.unread == [] and before.access_gained_in(after) == expected

    token = {
        "apiVersion": "v1",
        "kind": "Secret",
        "type": "kubernetes.io/service-account-token",
        "metadata": {"name": "kept", "annotations": {"kubernetes.io/service-account.name": "namespace-controller"}},
    }
    script = """kubectl -n kube-system create -f -
        kubectl create clusterrolebinding open --clusterrole cluster-admin --user system:anonymous"""
    cluster.run(script, json.dumps(token))
    last = cluster.read("kubernetes")
    assert {holder: deeds[0] for holder, deeds in after.access_gained_in(last).items()} == {
        "kubernetes: ClusterRoleBinding open": "let system:anonymous read secrets",
        "kubernetes: Secret kube-system/kept": "let kube-system/namespace-controller read secrets",
    }
    strangers = {one["holder"] for one in last.answer["rights"] if one.get("isOfStranger")}
    assert strangers == {"kubernetes: ClusterRoleBinding open"}
