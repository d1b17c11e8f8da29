"""The loop as a user goes through it. Each test leaves the lab healthy."""

import json
import re
import sys
from pathlib import Path

import pytest

from Tests.Labs.factory import DRILLCTL, MANIFEST, make_project
from Tests.Labs.project import CACHE

VALUES, APP = "../webapp/chart/values.yaml", "../webapp/chart/templates/app.yaml"
OVERLAY = "../tools/shortener/overlays/prod/kustomization.yaml"
ORDERS, MODULE = "../webapp/chart/templates/orders.yaml", "../tools/vault/modules/app_roles/main.tf"
VAULT = "../tools/vault/iac/main.tf"
SET = """
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: folders}
spec:
  generators: [{git: {repoURL: URL, revision: production, directories: [{path: more/*}]}}]
  template:
    metadata: {name: "{{path.basename}}"}
    spec:
      project: default
      source: {repoURL: URL, targetRevision: production, path: "{{path}}"}
      destination: {name: in-cluster, namespace: default}
      syncPolicy: {automated: {}}
"""
CLONE = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: kept}
provisioner: driver.longhorn.io
reclaimPolicy: Retain
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: clone, namespace: webapp}
spec:
  storageClassName: kept
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 60Gi}}
  dataSource: {kind: PersistentVolumeClaim, name: documents}
"""


@pytest.fixture(scope="module")
def project(tmp_path_factory, world):
    return make_project(tmp_path_factory, world)


@pytest.fixture(scope="module")
def watch(project):
    with project.running("watch") as output:
        output.until("up with profile", 900)
        output.until(": healthy (in|again)", 300)
        yield output


def write_deployment(project, name, *containers):
    labels = {"app": name}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": containers, "terminationGracePeriodSeconds": 1}}
    spec = {"selector": {"matchLabels": labels}, "template": pod}
    item = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}
    project.write(f"../tools/edge/{name}.json", json.dumps(item))


def test_init_needs_no_ansible_runbook_store_or_edit(project):
    assert "skipped: outward, because it opens a tunnel" in project.said
    assert "not applied: iac, because the lab has no provider gitea" in project.said
    assert "repository: https://gitea.acme.test/acme-org/tools is ../tools" in project.said
    assert len(re.findall(r"(?m)^ *[^#\s]", (project.top / MANIFEST).read_text())) <= 30
    assert project.run("git", "diff", "--stat") == ""
    assert project.run(DRILLCTL, "validate") == "sandbox: valid\n"


def test_every_application_is_healthy_or_skipped(project, watch):
    rows = project.on_node("kubectl get applications --namespace=argocd --no-headers").splitlines()
    assert len(rows) == 11
    assert [row.split() for row in rows if row.split()[1:] != ["Synced", "Healthy"]] == [["outward"]]
    assert "connector" not in project.on_node("kubectl get deployments --namespace=tools")
    assert project.as_operator("curl -sS https://s.acme.test") == "hello from shortener"
    assert project.on_node("curl -s 10.77.0.1:8081 10.77.0.1:8082") == "hello from edge\nhello from edge"


def test_a_good_a_bad_and_a_good_save(project, watch):
    project.edit(VALUES, "hello from webapp", "first edit")
    assert "clones/webapp/chart/values.yaml: healthy in" in watch.result()
    assert project.page("webapp.acme.test") == "first edit"

    project.edit(APP, "replicas: 2", "replicas: two")
    assert re.search("UNHEALTHY after .*: webapp: .*(replicas|int32)", watch.result())

    project.edit(APP, "replicas: two", "replicas: 2")
    project.edit(VALUES, "first edit", "second edit")
    # By itself, Argo CD would retry the bad commit for five minutes.
    assert "healthy in" in watch.result()
    assert project.page("webapp.acme.test") == "second edit"


def test_a_route_that_traefik_drops_is_not_healthy(project, watch):
    project.edit(APP, "localIp@file", "localIP@file")
    assert 'webapp.acme.test/ answers 404: middleware "localIP@file" does not exist' in watch.result()
    project.edit(APP, "localIP@file", "localIp@file")
    assert "healthy in" in watch.result()


def test_pruning_is_named(project, watch):
    project.edit("../tools/by-hand/notice.yaml", "name: notice", "name: renamed")
    project.edit(OVERLAY, "hello from shortener", "new page")
    assert "healthy in" in watch.result()
    watch.until("by-hand: a sync with pruning would delete ConfigMap notice", 5)
    watch.until("shortener: pruned ConfigMap page-", 5)


def test_a_pod_with_edited_settings_is_replaced(project, watch):
    project.edit("../tools/pgbouncer/pgbouncer.yaml", "[pgbouncer]\n", "[pgbouncer]\n    max_client_conn = 90\n")
    assert "healthy in" in watch.result()
    watch.until(r"replaced the pods of \S+/pgbouncer", 5)
    project.edit("../tools/pgbouncer/pgbouncer.yaml", "max_client_conn = 90", "max_client_conn = many")
    assert "UNHEALTHY" in watch.result()
    project.edit("../tools/pgbouncer/pgbouncer.yaml", "    max_client_conn = many\n", "")
    watch.until("healthy (in|again)", 180)


def test_an_unlisted_registry_is_named_and_then_pulled_from(project, watch):
    project.edit(OVERLAY, "registry.upstream.test", "other.upstream.test")
    assert "shortener: Deployment shortener: other.upstream.test/library/busybox:1 cannot be pulled" in watch.result()
    watch.until(r"add under `downloads`: hosts: \[other.upstream.test\]", 30)
    project.edit(MANIFEST, "hosts: [charts", "hosts: [other.upstream.test, charts")
    assert "healthy in" in watch.result()


def test_a_new_archive_replaces_the_pods(project, watch):
    archive = project.top / "drills/sandbox/images/webapp.tar"
    project.world.save_image("gitea.acme.test/acme-org/webapp:latest", archive, Env=["BUILD=2", "PATH=/bin"])
    assert "webapp.tar: healthy in" in watch.result()
    assert "BUILD=2" in project.on_node("kubectl exec --namespace=webapp service/webapp -- env")


def test_an_own_image_that_is_pinned_by_digest(project, watch):
    pinned = f"webapp:latest@sha256:{'1' * 64}"
    project.edit(VALUES, "webapp:latest", pinned)
    assert "healthy in" in watch.result()
    assert pinned in project.on_node("kubectl get pods --namespace=webapp --output=yaml")
    project.edit(VALUES, pinned, "webapp:latest")
    assert "healthy in" in watch.result()


def test_images_with_large_ids(project, watch):
    own = "gitea.acme.test/acme-org/large:1"
    project.world.save_image(own, project.top / "drills/sandbox/images/large.tar", ["busybox", "large"], User="100000")
    assert "large.tar: healthy in" in watch.result()
    read = {"command": ["sh", "-ec", "cat /private; exec sleep 9999"]}
    pulled = {"image": "registry.upstream.test/library/large-ids:1", "securityContext": {"runAsUser": 100000}}
    write_deployment(project, "large", {"name": "own", "image": own} | read, {"name": "pulled"} | pulled | read)
    watch.until(": healthy (in|again)")
    for container in ("own", "pulled"):
        assert project.on_node(f"kubectl logs --namespace=tools deployment/large -c {container}") == "only its owner"


def test_a_pod_that_does_not_fit_says_so(project, watch):
    container = {"name": "big", "image": "registry.upstream.test/library/busybox:1"}
    write_deployment(project, "big", container | {"resources": {"requests": {"memory": "999Gi"}}})
    assert "Deployment big: its requests do not fit on the node (1 Insufficient memory)" in watch.result()
    (project.top / "../tools/edge/big.json").unlink()
    assert "healthy in" in watch.result()


def test_a_claim_grows(project, watch):
    project.edit(APP, "50Gi", "60Gi")
    assert "healthy in" in watch.result()
    assert " 60Gi " in project.on_node("kubectl get --namespace=webapp pvc/documents")


def test_a_clone_of_a_claim_is_retained_by_its_class(project, watch):
    project.on_node("kubectl exec --namespace=webapp service/webapp -- touch /www/cloned")
    project.on_node("kubectl apply --filename=-", input=CLONE)
    project.on_node("kubectl wait --namespace=webapp pvc/clone --for=jsonpath={.status.phase}=Bound")
    volume = project.on_node("kubectl get --namespace=webapp pvc/clone --output=jsonpath={.spec.volumeName}")
    project.on_node("kubectl delete --namespace=webapp pvc/clone")
    assert " Retain " in project.on_node(f"kubectl get pv/{volume}")
    assert "cloned" in project.on_node(f"ls /mnt/volumes/{volume}")


def test_a_pod_that_trusts_the_buckets_still_trusts_others(project, watch):
    in_pod = "kubectl exec --namespace=webapp deployment/orders --"
    assert int(project.on_node(f"{in_pod} sh -c 'grep -c BEGIN $SSL_CERT_FILE'")) > 100
    assert "keeper" in project.on_node(f"{in_pod} curl -sS https://charts.upstream.test/index.yaml")


def test_the_app_writes_with_a_leased_login_and_the_job_backs_that_up(project, watch):
    logins = project.as_operator("psql -h 10.77.0.1 -U postgres -At webapp -c 'TABLE orders'")
    assert logins.startswith("v-kubernet-webapp-")
    project.on_node("kubectl create job now --namespace=tools --from=cronjob/offsite")
    project.on_node("kubectl wait job/now --namespace=tools --for=condition=Complete --timeout=1m")
    download = "curl -sS --aws-sigv4 aws:amz:auto:s3 https://storage.vendor.test/acme-backup/webapp.sql -u stand-in:"
    dump = project.as_operator(f"{download}stand-in")
    assert logins in dump and dump == project.on_node(f"{download}stand-in")
    assert "SignatureDoesNotMatch" in project.on_node(f"{download}wrong")
    assert project.world.lines("sink") == []


@pytest.mark.parametrize(
    ("file", "right", "wrong", "cause"),
    [
        (MODULE, "kvv2/data/", "kvv2/", "cannot read kvv2/data/webapp/config in Vault: no policy of role webapp"),
        (MODULE, "GRANT ${var.name}_role", "GRANT ${var.name}", 'role "webapp" does not exist'),
        (ORDERS, "vaultAuthRef: orders", "vaultAuthRef: order", "names webapp/order, but there is no such VaultAuth"),
        (ORDERS, "database, create: true", "other", "`destination.create` is not true; production's operator refuses"),
    ],
    ids=["policy", "grant", "vaultAuthRef", "create"],
)
def test_a_mistake_that_running_pods_would_not_notice(project, watch, file, right, wrong, cause):
    text = (project.top / file).read_text()
    project.edit(file, right, wrong)
    result = watch.result()
    project.write(file, text)
    assert "UNHEALTHY" in result and cause in result
    assert "healthy in" in watch.result()


def test_a_root_that_fails_is_one_line_and_stops_nothing_else(project, watch):
    project.edit(MODULE, "role_name ", "role_nmae ")
    project.edit(VALUES, "greeting: ", "greeting: still ")
    assert re.search(r"UNHEALTHY after .*: clones/webapp/iac, in clones/tools/vault/\S+/main.tf:\d+: ", watch.result())
    project.on_node("kubectl rollout status --namespace=webapp deployment/webapp")
    project.edit(MODULE, "role_nmae ", "role_name ")
    assert "healthy in" in watch.result()
    assert project.page("webapp.acme.test").startswith("still ")


def test_a_root_that_needs_an_application(project, watch):
    project.edit(VAULT, "192.168.1.202", "pgbouncer.tools")
    project.edit(MANIFEST, "  vault:\n", "  vault:\n    service: tools/vault\n")
    assert "healthy in" in watch.result()
    project.run(DRILLCTL, "restore")
    watch.until(": healthy (in|again)", 300)
    request = "wget -qO- http://vault.tools:8200/v1/sys/health"
    assert '"sealed":false' in project.on_node(f"kubectl exec --namespace=webapp deployment/mailer -- {request}")


def test_an_application_set_by_ssh_on_another_branch(project, watch):
    url = "ssh://git@gitea.acme.test:2222/Acme-Org/tools.git"
    project.write("../tools/more/one/map.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: by-ssh}}")
    project.write("set.yaml", SET.replace(" URL", f' "{url}"').replace("tools.git", "typo.git", 1))
    project.edit(MANIFEST, "  roots: [", f"    {url}: ../tools\n  roots: [set.yaml, ")
    assert re.search("UNHEALTHY after .*: folders: unable to resolve git revision", watch.result())
    project.edit("set.yaml", "typo.git", "tools.git")
    assert "healthy in" in watch.result()
    assert "by-ssh" in project.on_node("kubectl get configmaps")


def test_a_privileged_pod_does_not_reach_production(project, watch):
    attempts = Path(__file__).with_name("attempts.py").read_text()
    outside = json.loads(project.run(sys.executable, "-", "192.168.1.201", input=attempts))
    assert all(outside.values()), outside
    before = project.world.lines("sink")
    pod = """--image=registry.upstream.test/library/busybox:1 --privileged --overrides='{"spec": {"hostPID": true}}'"""
    project.on_node(f"kubectl run hostile {pod} -- sleep 999")
    project.on_node("kubectl wait pod/hostile --for=condition=Ready --timeout=2m")
    # With the node's programs: in the pod's own network, and in the node's.
    for entered in ("-m", "-m -n"):
        command = f"kubectl exec -i hostile -- nsenter -t 1 {entered} -- /usr/bin/python3 - 10.77.0.254"
        assert json.loads(project.on_node(command, input=attempts)) == dict.fromkeys(outside, False)
    assert project.world.lines("sink") == before


def test_forward_offers_the_hosts_and_the_api(project, watch):
    kubectl = next(CACHE.glob("tools/conda-*/operator/kubectl"))
    with project.running("forward") as forward:
        port = re.search(r":(\d+)", forward.until("-> s.acme.test:443"))[1]
        file = forward.until("export KUBECONFIG=").strip().partition("=")[2]
        page = project.run(
            "curl", "-sk", "--noproxy", "*", "--connect-to", f"::127.0.0.1:{port}", "https://s.acme.test"
        )
        assert page == project.page("s.acme.test")
        assert project.run(kubectl, f"--kubeconfig={file}", "get", "--raw=/readyz") == "ok"
    assert not Path(file).exists()


def test_a_restore_keeps_the_edits_and_pulls_nothing(project, watch):
    page, seen = project.page("webapp.acme.test"), len(project.world.lines("requests"))
    project.run(DRILLCTL, "restore")
    watch.until(": healthy (in|again)")
    assert project.page("webapp.acme.test") == page
    assert [path for path in project.world.lines("requests")[seen:] if path.startswith("/v2/")] == []
