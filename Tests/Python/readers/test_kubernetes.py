"""With a real API server and its etcd. No kubelet runs, so no pod starts."""

import base64
import copy
import functools
import http.client
import json
import operator
import re
import socket
from pathlib import Path
from random import Random
from uuid import UUID

import cluster_tools
import generator
import pytest
import yaml
from gitops.kube import path_of

ETCD = "exec etcd --data-dir /dev/shm/etcd"
# Without a controller, nothing would take away the finalizer that the plugin puts on volumes.
API_SERVER = """exec kube-apiserver --etcd-servers=http://127.0.0.1:2379 --cert-dir=/tmp --token-auth-file=/tmp/tokens \
    --bind-address=127.0.0.1 --advertise-address=192.0.2.9 --service-cluster-ip-range=10.43.0.0/16 \
    --service-account-issuer=test --service-account-{,signing-}key-file=/tmp/key --authorization-mode=RBAC \
    --disable-admission-plugins=StorageObjectInUseProtection"""
CONTROLLERS = """exec kube-controller-manager --kubeconfig /root/.kube/config --leader-elect=false --secure-port=0 \
    --kube-api-qps=200 --pvclaimbinder-sync-period=1s --controllers=*,-garbagecollector,-pv-protection,-pvc-protection
"""
KUBECONFIG = """current-context: a
contexts: [{name: a, context: {cluster: a, user: a, namespace: shop}}]
clusters: [{name: a, cluster: {server: "https://127.0.0.1:6443", insecure-skip-tls-verify: true}}]
users: [{name: a, user: {token: admin}}]
"""
OWN_KINDS = ["argoproj.io/v1alpha1/Application", "own.test/v1/Node", "own.test/v1/Secret"]
WITHOUT_NAMESPACE = r"v1 (Namespace|Node|PersistentVolume)|.* (Cluster.*|.*Class|CSIDriver|FlowSchema)|admission.*"


def definition(group, version, kind):
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    versions = [{"name": version, "served": True, "storage": True, "schema": schema}]
    names = {"kind": kind, "plural": f"{kind.lower()}s"}
    spec = {"group": group, "scope": "Namespaced", "names": names, "versions": versions}
    return {"metadata": {"name": f"{names['plural']}.{group}"}, "spec": spec}


def paths(value, path=()):
    """The path of each value in a document."""
    for key in value if isinstance(value, dict) else range(len(value)) if isinstance(value, list) else ():
        yield (*path, key)
        yield from paths(value[key], (*path, key))


def at(value, path):
    try:
        return functools.reduce(operator.getitem, path, value)
    except (LookupError, TypeError):
        return None


def another(value):
    """A value that is valid in most places where this one is."""
    if isinstance(value, int):
        return not value if isinstance(value, bool) else value + 1
    if isinstance(value, str):
        return value[:-1] + ("2" if value[-1:] != "2" else "3")
    return value[::-1] if isinstance(value, list) else {}


class Kubernetes(generator.Subject):
    """The oracle knows what was written, and asks for each of those objects by its name."""

    readers = ("kubernetes",)
    objects = {}

    def start(self):
        machine = self.machine
        cluster_tools.install(machine, "kubernetes-server", "kube-apiserver", "kube-controller-manager")
        cluster_tools.install(machine, "kubernetes-client", "kubectl")
        machine.run("mkdir /root/.kube; cat >/root/.kube/config", KUBECONFIG)
        machine.run("""printf 'admin,admin,1,system:masters\nguest,guest,2,guests\n' >/tmp/tokens
            openssl ecparam -name prime256v1 -genkey -noout -out /tmp/key""")
        self.serve()
        machine.serve("exec kubectl proxy --unix-socket=/run/api", until="test -e /run/api")
        for name in OWN_KINDS:
            self.ask("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition(*name.split("/")))
        machine.run("kubectl wait crd --all --for=condition=Established")

    def serve(self):
        self.machine.serve(ETCD, until="ss -lnt | grep :2379")
        ready = "curl -fsk --retry 80 --retry-delay 1 --retry-all-errors --oauth2-bearer admin"
        self.machine.serve(API_SERVER, until=f"{ready} https://127.0.0.1:6443/readyz")

    def ask(self, method, url, body=None):
        connection = http.client.HTTPConnection("localhost")
        with socket.socket(socket.AF_UNIX) as connection.sock:
            connection.sock.connect(f"/proc/{self.machine.pid}/root/run/api")
            headers = {"Content-Type": "application/json", "User-Agent": "test"}
            connection.request(method, url, body and json.dumps(body), headers)
            return json.load(connection.getresponse())

    def make_again(self, url, one):
        """Returns the server's refusal, if any. Only a controller could delete a namespace."""
        if one["kind"] == "Namespace" and self.ask("PUT", url, one)["kind"] != "Status":
            return None
        self.ask("DELETE", url)
        return self.ask("POST", url.rpartition("/")[0], one).get("message")

    def fill(self, random):
        text = Path(__file__).with_name("objects.yaml").read_text()
        text = re.sub("@WORD@", lambda _: "".join(random.choices("abcdefgh", k=8)), text)
        text = re.sub("@NUMBER@", lambda _: str(random.randrange(2, 900)), text)
        self.objects = {}
        for one in json.loads(json.dumps(yaml.safe_load(text))):
            if not re.fullmatch(WITHOUT_NAMESPACE, f"{one['apiVersion']} {one['kind']}"):
                one["metadata"].setdefault("namespace", "shop")
            self.objects[path_of(one).replace("endpointses", "endpoints")] = one
        self.deploy()

    def deploy(self):
        for url, one in self.objects.items():
            assert not self.make_again(url, one)

    def restore(self, random):
        random.choice([self.deploy, self.deploy, self.export, self.export, self.snapshot])()

    def export(self):
        for url, one in [(url, self.ask("GET", url)) for url in self.objects]:
            for key in ("uid", "resourceVersion", "managedFields"):
                one["metadata"].pop(key, None)
            assert not self.make_again(url, one)

    def snapshot(self):
        self.machine.run("""etcdctl snapshot save /tmp/snapshot; kill -9 $(pgrep -x 'etcd|kube-apiserver')
            while ss -lnt | grep -E ':(2379|6443) '; do sleep 0.1; done
            rm -r /dev/shm/etcd; etcdctl snapshot restore /tmp/snapshot --data-dir /dev/shm/etcd""")
        self.serve()

    def damages(self, random):
        for url, one in self.objects.items():
            names = [("apiVersion",), ("kind",), ("metadata",), ("metadata", "name"), ("metadata", "namespace")]
            own = [path for path in paths(one) if path not in names]
            # What a damage has left of an object is not damaged again, so that no damage undoes another.
            hows = ["change"] * 4 + ["remove"] * 3 + ["delete"] * (one["kind"] != "Namespace")
            yield json.dumps([random.choice(hows), url, random.choice(own)])

    def apply(self, damage):
        how, url, (*path, key) = json.loads(damage)
        one = copy.deepcopy(self.objects[url])
        if how == "delete":
            return self.ask("DELETE", url)
        if how == "remove":
            del at(one, path)[key]
        else:
            at(one, path)[key] = another(at(one, path)[key])
        if self.make_again(url, one):
            self.make_again(url, self.objects[url])

    def oracle(self):
        for url, written in self.objects.items():
            stored = self.ask("GET", url)
            for path in paths(written) if stored["kind"] != "Status" else ():
                if not list(paths(at(written, path))) and (value := at(stored, path)) is not None:
                    yield url, path, json.dumps(value)


@pytest.fixture
def cluster(machine):
    cluster = Kubernetes(machine)
    cluster.start()
    cluster.fill(Random(0))
    return cluster


def test_generated(generate):
    generate(Kubernetes)


def test_a_loss_is_named_by_its_object_and_field_and_has_no_content(cluster):
    machine = cluster.machine
    damage = """kubectl set image deployment/web web=wrong; kubectl delete ingress/web rolebinding/web
        kubectl patch configmap web -p '{"data": {"host": "wrong", "new": "fine"}}'
        kubectl patch statefulset db -p '{"spec": {"template": {"spec": {"nodeName": "pi9"}}}}'
        kubectl patch secret login -p '{"stringData": {"password": "wrong"}}'
        kubectl taint node pi1 node.kubernetes.io/out-of-service=off:NoExecute
        kubectl patch application root --type=merge -p '{"spec": {"syncPolicy": {"automated": {"prune": null}}}}'"""
    lost = machine.losses(damage, "kubernetes")
    assert lost == {
        "definition of Deployment shop/web": ["spec.template.spec.containers[web].image"],
        "definition of StatefulSet shop/db": ["the entries of spec.template.spec"],
        "definition of Ingress shop/web": ["all"],
        "definition of RoleBinding shop/web": ["all"],
        "definition of Node pi1": ["spec.taints"],
        "config map shop/web": ["data.host"],
        "secret shop/login": ["data.password"],
        "application shop/root": ["prunes"],
    }
    assert all(machine.first[name]["isPeripheral"] for name in lost)
    assert machine.first["definition of Deployment shop/web"]["within"] == "workload shop/web"
    assert not re.search(f"hunter222|{base64.b64encode(b'hunter222').decode()}", json.dumps(machine.first))

    machine.run("sed -i s/admin/guest/ /root/.kube/config")
    refused = machine.read("kubernetes")
    assert "doubt" in refused["server Kubernetes"] and any("the kind Secret:" in one for one in refused.unread)


def certificate(name):
    return f"""openssl req -config /dev/null -x509 -CA /tmp/ca -CAkey /tmp/key -newkey ed25519 -noenc -subj /CN=web \
            -addext subjectAltName=DNS:{name} -keyout /tmp/tls.key -out /tmp/tls.crt
        kubectl delete secret web --ignore-not-found
        kubectl create secret tls web --cert /tmp/tls.crt --key /tmp/tls.key
    """


def instance(number):
    """What operators make: a claim as CloudNativePG's, a load balancer as k3s's, and a Secret with a lease."""
    owner = "ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, uid: a, controller: true}]"
    return f"""kubectl create secret generic leased --from-literal=password={number}
kubectl create deployment svclb-web-0a1b2c3{number} --image=a --field-manager=k3s
kubectl create -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {{name: pvc-{UUID(int=number)}, labels: {{provisioned: "yes"}}}}
spec: {{storageClassName: own, accessModes: [ReadWriteOnce], capacity: {{storage: 1Gi}}, hostPath: {{path: /a}}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{name: pg-{number}, {owner}}}
spec: {{storageClassName: own, accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Gi}}}}}}
END
kubectl wait pvc/pg-{number} --for=jsonpath={{.status.phase}}=Bound
"""


def test_what_controllers_and_a_right_recovery_change_is_no_loss(cluster):
    machine = cluster.machine
    is_bound = "kubectl wait pvc/data --for=jsonpath={.status.phase}=Bound --timeout=80s"
    machine.serve(CONTROLLERS, until=is_bound)
    machine.run(f"""openssl req -config /dev/null -x509 -key /tmp/key -subj /CN=ca -out /tmp/ca
        kubectl patch secrets.own.test login --type=merge -p '{{"spec": {{"destination": {{"name": "leased"}}}}}}'
        kubectl create job once --from=cronjob/backup
        {certificate("web.test")} {instance(2)}""")
    before = machine.read("kubernetes")
    # Otherwise the new volume could be bound to the old claim, and would then stay Released.
    machine.run("kubectl delete pvc/data")
    cluster.deploy()
    machine.run(f"""kubectl delete job/once pvc/pg-2 secret/leased deployment/svclb-web-0a1b2c32
        kubectl delete pv -l provisioned
        kubectl patch secrets.own.test login --type=merge -p '{{"spec": {{"destination": {{"name": "leased"}}}}}}'
        kubectl rollout restart deployment/web daemonset/agent; {is_bound}
        {certificate("web.test")} {instance(4)}""")
    assert before.lost_in(machine.read("kubernetes")) == {}
    machine.run(f"{certificate('other.test')} kubectl delete pvc pg-4")
    lost = before.lost_in(machine.read("kubernetes"))
    assert lost == {"secret shop/web": ["data.tls.crt"], "claim shop/pg-2": ["all"]}


def install_longhorn(cluster, number):
    """Writes objects as Longhorn's manager does. `number` is in all that differs in a new installation."""
    volume, group = f"pvc-{UUID(int=number)}", {"recurring-job-group.longhorn.io/nightly": "enabled"}
    target = {"backupTargetURL": "s3://backups@eu/", "syncRequestedAt": str(number)}
    spec = {"numberOfReplicas": 3, "nodeID": f"pi{number}", "fromBackup": str(number)}
    for kind, name, labels, body in [
        ("Setting", "default-replica-count", {}, {"value": "3"}),
        ("Setting", "latest-longhorn-version", {}, {"value": str(number)}),
        ("BackupTarget", "default", {}, {"spec": target}),
        ("RecurringJob", "backup", {}, {"spec": {"groups": ["nightly"]}}),
        ("Volume", volume, group | {"longhornvolume": volume}, {"spec": spec}),
    ]:
        url, manager = f"/apis/longhorn.io/v1beta2/namespaces/shop/{kind.lower()}s", "?fieldManager=longhorn-manager"
        one = {"apiVersion": "longhorn.io/v1beta2", "kind": kind, "metadata": {"name": name, "labels": labels}}
        made = cluster.ask("POST", url + manager, one | body)
        assert cluster.ask("PUT", f"{url}/{name}/status{manager}", made | {"status": {"ownerID": "a"}})["kind"] == kind
    cluster.machine.run(f"""kubectl create -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {{name: {volume}}}
spec:
  {{accessModes: [ReadWriteOnce], capacity: {{storage: 1Gi}}, csi: {{driver: longhorn.io, volumeHandle: {volume}}}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{name: erp}}
spec: {{volumeName: {volume}, accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Gi}}}}}}
END""")
    return volume


def test_longhorn_keeps_its_settings_and_those_of_each_claim_s_volume(cluster):
    machine = cluster.machine
    for kind in ("Setting", "BackupTarget", "RecurringJob", "Volume"):
        one = definition("longhorn.io", "v1beta2", kind)
        one["spec"]["versions"][0]["subresources"] = {"status": {}}
        cluster.ask("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", one)
    machine.run("kubectl wait crd --all --for=condition=Established")
    install_longhorn(cluster, 1)
    before = machine.read("kubernetes")
    # The old volume stays, as it does with the policy Retain.
    machine.run("kubectl delete settings,backuptargets,recurringjobs --all; kubectl delete pvc erp")
    volume = install_longhorn(cluster, 2)
    assert before.lost_in(machine.read("kubernetes")) == {}

    machine.run(f"""set_to() {{ kubectl patch $1 --field-manager=longhorn-manager --type=merge -p "$2"; }}
        set_to setting/default-replica-count 'value: "1"'; set_to backuptarget/default 'spec: {{backupTargetURL: ""}}'
        set_to recurringjob/backup 'spec: {{groups: []}}'; set_to volume/{volume} 'spec: {{numberOfReplicas: 1}}'
        kubectl label volume/{volume} recurring-job-group.longhorn.io/nightly-""")
    assert before.lost_in(machine.read("kubernetes")) == {
        "definition of Setting.longhorn.io shop/default-replica-count": ["value"],
        "definition of BackupTarget.longhorn.io shop/default": ["spec.backupTargetURL"],
        "definition of RecurringJob.longhorn.io shop/backup": ["spec.groups"],
        "definition of Volume.longhorn.io of claim shop/erp": [
            "metadata.labels.recurring-job-group.longhorn.io/nightly",
            "spec.numberOfReplicas",
        ],
    }


def test_only_the_secrets_that_a_program_makes_for_itself_may_be_new(cluster):
    install = """for name in longhorn-webhook-{ca,tls} vso-cc-kubernetes-$SRANDOM longhorn-backup-login; do
    kubectl create secret generic $name --from-literal=key=$SRANDOM --output=name
done >/tmp/made
kubectl create --output=name -f - >>/tmp/made <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: longhorn-webhook-validator}
webhooks:
  - {name: validator.longhorn.io, sideEffects: None, admissionReviewVersions: [v1],
     clientConfig: {service: {namespace: shop, name: hook}, caBundle: "$(base64 <<<$SRANDOM)"}}
END"""
    cluster.machine.run(install)
    lost = cluster.machine.losses(f"xargs kubectl delete </tmp/made; {install}", "kubernetes")
    assert lost == {"secret shop/longhorn-backup-login": ["data.key"]}


def test_a_name_that_a_chart_has_built_is_no_generated_word_of_a_secret(cluster):
    def words(host, password):
        values = json.dumps({"stringData": {"url": f"postgresql://shop:{password}@{host}:5432/shop?sslmode=disable"}})
        cluster.machine.run(f"kubectl patch secret login -p '{values}'")
        read = cluster.machine.read("kubernetes", isForChange=True)
        return read["secret shop/login"]["words"]["data.url"]["plain"]

    first = words("shop-postgresql.db.svc", "x7Kq92LmPa")
    assert len(first) == 1
    assert words("shop-postgresql-primary.db.svc", "x7Kq92LmPa") == first
    assert words("shop-postgresql.db.svc", "Zr41vBn0Qe") != first


def test_a_claim_knows_the_jobs_that_mount_it(cluster):
    def jobs():
        return cluster.machine.read("kubernetes")["claim shop/data"]["about"]["jobs"]

    def patch(pod):
        change = json.dumps({"spec": {"jobTemplate": {"spec": {"template": {"spec": pod}}}}})
        cluster.machine.run(f"kubectl patch cronjob backup -p '{change}'")

    is_bound = "kubectl wait --for=jsonpath={.status.phase}=Bound pvc/data"
    cluster.machine.serve(CONTROLLERS, until=is_bound)
    patch({"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]})
    assert jobs() == ""
    patch({"containers": [{"name": "web", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]})
    assert jobs() == "shop/backup"


def test_the_numbers_of_a_workload_are_kept_and_those_of_a_secret_are_not(cluster):
    cluster.machine.run("""kubectl patch deployment web -p '{"spec": {"progressDeadlineSeconds": 3600}}'
        kubectl set env deployment/web TIMEOUT=30s PIN=48151623
        kubectl patch secret login -p '{"stringData": {"lifetime": "1h"}}'""")
    read = cluster.machine.read("kubernetes", isForChange=True)
    values = read["definition of Deployment shop/web"]["plainValues"]
    assert values["spec.progressDeadlineSeconds"] == "3600"
    assert "30s" in values.values() and "48151623" not in values.values()
    assert "plainValues" not in read["secret shop/login"]


def test_the_image_is_kept_and_so_is_each_argument_that_is_no_secret(cluster):
    plain = ["--retention=90d", "--path=/data", "--listen=:9090", "--quiet", "--port", "80"]
    private = ["--password=123", "--token", "12", "--key=/abc", "--url=postgres://shop:hunter@db", "-phunter"]
    container = {"name": "web", "image": "shop:1.2.4", "args": plain + private}
    patch = json.dumps({"spec": {"template": {"spec": {"containers": [container]}}}})
    cluster.machine.run(f"kubectl patch deployment web -p '{patch}'")
    values = cluster.machine.read("kubernetes", isForChange=True)["definition of Deployment shop/web"]["plainValues"]
    assert values["spec.template.spec.containers[web].image"] == "shop:1.2.4"
    hidden = "--password=… --token … --key=… --url=… …"
    assert values["spec.template.spec.containers[web].args"] == f"{' '.join(plain)} {hidden}"
