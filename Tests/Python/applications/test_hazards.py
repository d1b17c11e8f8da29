"""What a change may not newly rely on, since k3s or Longhorn refuses it; and what is only a risk."""

import json
from collections import defaultdict

import hazards
import pytest
from shaped import thing

LOCAL_PATH = {"kind": "StorageClass", "metadata": {"name": "local-path"}, "provisioner": "folders"}
MOUNT = {"name": "app", "volumeMounts": [{"name": "data"}]}
USER = {"runAsUser": 1000}


def claim(own_class="longhorn", size="1Gi", mode="ReadWriteOnce", name="data", is_named=True, **annotations):
    spec = {"storageClassName": own_class, "accessModes": [mode], "resources": {"requests": {"storage": size}}}
    metadata = {"annotations": annotations, "managedFields": ["f:storageClassName"] * is_named}
    return thing("PersistentVolumeClaim", name, metadata=metadata, spec=spec)


def pod_spec(**more):
    volume = {"name": "data", "persistentVolumeClaim": {"claimName": "data"}}
    return {"containers": [MOUNT], "volumes": [volume], **more}


def pod(context, **more):
    return thing("Pod", "app", spec=pod_spec(securityContext=context, **more), status={})


def deployment(replicas=1, **annotations):
    spec = {"replicas": replicas, "template": {"spec": pod_spec()}}
    return thing("Deployment", "app", metadata={"annotations": annotations}, spec=spec)


def balancer(name, port):
    return thing("Service", name, spec={"type": "LoadBalancer", "ports": [{"port": port, "protocol": "TCP"}]})


def route(title, **middleware):
    return thing("IngressRoute", title, spec={"routes": [{"middlewares": [{"name": "login"} | middleware]}]})


def budget(desired):
    return thing("PodDisruptionBudget", "app", status={"desiredHealthy": desired, "expectedPods": 1})


def new_labels(before, after, is_built_in=True):
    def read(items, base):
        objects = defaultdict(list)
        for item in [LOCAL_PATH, *items]:
            objects[item["kind"]].append(item)
        return hazards.reading(objects, is_built_in, base)

    found = read(after, json.loads(read(before, None)["state"]))["new"]
    return [one["label"] + "?" * (not one["isRefused"]) for one in found]


EARLY = {"argocd.argoproj.io/sync-wave": "-1"}
EXTERNAL = thing("Service", "nas", spec={"type": "ExternalName"})
TO_EXTERNAL = thing("Ingress", "nas", spec={"defaultBackend": {"service": {"name": "nas", "port": {"number": 80}}}})
REFUSED = {
    "no root": ([], [claim(), pod(USER)], "owner of claim shop/data"),
    "no longer root": ([claim(), pod({})], [claim(), pod({"runAsNonRoot": True})], "owner of claim shop/data"),
    "growth": ([claim("local-path")], [claim("local-path", "2Gi")], "size of claim shop/data"),
    "an early wave": ([], [claim("local-path", **EARLY), deployment()], "wave of claim shop/data"),
    "a hook": ([], [claim("local-path", **{"helm.sh/hook": "pre-install"}), deployment()], "wave of claim shop/data"),
    "Traefik's port": ([], [balancer("web", 80)], "load balancer of Service shop/web"),
    "a taken port": ([balancer("a", 25)], [balancer("a", 25), balancer("b", 25)], "load balancer of Service shop/b"),
    "another namespace": ([], [route("a", namespace="kube-system")], "IngressRoute shop/a"),
    "another provider's name": ([], [route("a", name="tools-login@kubernetescrd")], "IngressRoute shop/a"),
    "ExternalName": ([], [EXTERNAL, TO_EXTERNAL], "Ingress shop/nas"),
}
ALLOWED = {
    "fsGroup": ([], [claim(), pod(USER | {"fsGroup": 1000})]),
    "a first container as root": (
        [],
        [claim(), pod(USER, initContainers=[MOUNT | {"securityContext": {"runAsUser": 0}}])],
    ),
    "a shared volume": ([], [claim(mode="ReadWriteMany"), pod(USER)]),
    "a folder": ([], [claim("local-path"), pod(USER)]),
    "a volume that is the user's already": ([claim(), pod(USER | {"fsGroup": 1000})], [claim(), pod(USER)]),
    "growth on Longhorn": ([claim()], [claim(size="2Gi")]),
    "growth with Longhorn as the default": (
        [claim(name="other"), claim("local-path", is_named=False)],
        [claim(name="other"), claim("local-path", "2Gi", is_named=False)],
    ),
    "the same wave": ([], [claim("local-path", **EARLY), deployment(**EARLY)]),
    "an early wave on Longhorn": ([], [claim(**EARLY), deployment()]),
    "a free port": ([], [balancer("mail", 25)]),
    "another load balancer": ([balancer("a", 80)], [balancer("a", 80), balancer("b", 443)]),
    "an option that the base needs": ([route("a", namespace="x")], [route("b", namespace="y")]),
    "an option that is set": (
        [],
        [
            route("a", namespace="x"),
            thing("HelmChartConfig", "traefik", spec={"valuesContent": "allowCrossNamespace: true"}),
        ],
    ),
    "a middleware of a file": ([], [route("a", name="home@file")]),
    "a budget with room": ([], [budget(0)]),
}


@pytest.mark.parametrize("name", REFUSED)
def test_what_production_refuses_is_found_once(name):
    before, after, label = REFUSED[name]
    assert new_labels(before, after) == [label]
    assert new_labels(after, after) == []
    assert new_labels(before, after, is_built_in=False) == []


@pytest.mark.parametrize("name", ALLOWED)
def test_what_production_accepts_is_not(name):
    assert new_labels(*ALLOWED[name]) == []


def test_two_writers_and_a_budget_without_room_are_risks_in_any_cluster():
    found = new_labels([claim(), deployment()], [claim(), deployment(2), budget(1)], is_built_in=False)
    assert found == ["claim shop/data?", "PodDisruptionBudget shop/app?"]
