"""Which fields are read of a cluster's objects. HazardsTests.swift judges them."""

from collections import defaultdict

import cluster_objects
import pytest
from shaped import thing

MOUNT = {"name": "app", "volumeMounts": [{"name": "data"}]}
FIRST_STEP = {"phase": 0, "wave": 0}


def read(*items):
    objects = defaultdict(list)
    for item in items:
        objects[item["kind"]].append(item)
    return cluster_objects.reading(objects, is_built_in=True)


def claim(mode="ReadWriteOnce", **metadata):
    spec = {"storageClassName": "longhorn", "accessModes": [mode], "resources": {"requests": {"storage": "1Gi"}}}
    return thing("PersistentVolumeClaim", "data", metadata=metadata, spec=spec)


def pod_spec(**more):
    return {"containers": [MOUNT], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]} | more


def test_a_claim_with_its_class_and_its_deployment():
    folders = {"kind": "StorageClass", "metadata": {"name": "local-path"}, "provisioner": "folders"}
    app = thing("Deployment", "app", spec={"replicas": 2, "template": {"spec": pod_spec()}})
    other = thing("Deployment", "other", spec={"template": {"spec": pod_spec(volumes=[])}})
    found = read(claim(), app, other, folders | {"volumeBindingMode": "WaitForFirstConsumer"})
    user = {"kind": "Deployment", "name": "shop/app", "replicas": 2, "step": FIRST_STEP, "hasFSGroup": False}
    assert found["claims"] == [
        {
            "name": "shop/data",
            "storageClass": "longhorn",
            "namesItsClass": False,
            "size": "1Gi",
            "isShared": False,
            "accessModes": ["ReadWriteOnce"],
            "hasOwnVolume": False,
            "hasSelector": False,
            "step": FIRST_STEP,
            "users": [user | {"writers": [0], "initWriters": []}],
        }
    ]
    assert found["classes"] == {"local-path": {"provisioner": "folders", "allowsExpansion": False, "waitsForPod": True}}


@pytest.mark.parametrize(
    ("item", "field", "value"),
    [
        (claim("ReadWriteMany"), "isShared", True),
        (claim(managedFields=["f:storageClassName"]), "namesItsClass", True),
        (claim(annotations={"argocd.argoproj.io/sync-wave": "-1"}), "step", {"phase": 0, "wave": -1}),
        (claim(annotations={"helm.sh/hook": "pre-install"}), "step", {"phase": -1, "wave": 0}),
    ],
)
def test_a_field_of_a_claim(item, field, value):
    assert read(item)["claims"][0][field] == value


@pytest.mark.parametrize(
    ("spec", "field", "value"),
    [
        ({"securityContext": {"runAsUser": 1000}}, "writers", [1000]),
        ({"securityContext": {"runAsNonRoot": True}}, "writers", [1]),
        ({"containers": [{"name": "app", "volumeMounts": [{"name": "data", "readOnly": True}]}]}, "writers", []),
        ({"securityContext": {"fsGroup": 1000}}, "hasFSGroup", True),
        (
            {"securityContext": {"runAsUser": 1000}, "initContainers": [MOUNT | {"securityContext": {"runAsUser": 0}}]},
            "initWriters",
            [0],
        ),
    ],
)
def test_a_field_of_a_pod(spec, field, value):
    (user,) = read(claim(), thing("Pod", "app", spec=pod_spec(**spec), status={}))["claims"][0]["users"]
    assert user[field] == value


def test_services_routes_and_budgets():
    balancer = {"type": "LoadBalancer", "ports": [{"port": 25, "protocol": "TCP"}]}
    found = read(
        thing("Service", "mail", spec=balancer),
        thing("Service", "metal", spec=balancer | {"loadBalancerClass": "metallb"}),
        thing("Service", "nas", spec={"type": "ExternalName"}),
        thing("Ingress", "nas", spec={"defaultBackend": {"service": {"name": "nas", "port": {"number": 80}}}}),
        thing("IngressRoute", "a", spec={"routes": [{"middlewares": [{"name": "login", "namespace": "x"}]}]}),
        thing("PodDisruptionBudget", "app", status={"desiredHealthy": 1, "expectedPods": 2}),
    )
    assert found["loadBalancers"] == [{"name": "shop/mail", "ports": [{"number": 25, "transport": "TCP"}]}]
    assert found["externalNames"] == ["shop/nas"]
    assert [route["targets"] for route in found["routes"]] == [
        [{"namespace": "x", "name": "login", "hasPort": False}],
        [{"namespace": None, "name": "nas", "hasPort": True}],
    ]
    assert found["budgets"] == [{"name": "shop/app", "desiredHealthy": 1, "expectedPods": 2}]


def test_of_the_values_for_traefik_only_an_option_is_printed():
    found = read(thing("HelmChartConfig", "traefik", spec={"valuesContent": "allowCrossNamespace: true\ntoken: hush"}))
    assert found["optionsOfTraefik"] == ["allowCrossNamespace"] and "hush" not in str(found)


@pytest.mark.parametrize(
    ("annotations", "spec", "is_own"),
    [
        ({}, {}, True),
        ({"pv.kubernetes.io/provisioned-by": "folders"}, {}, False),
        ({}, {"claimRef": {"namespace": "shop", "name": "other"}}, False),
        ({}, {"accessModes": ["ReadWriteOnce"]}, False),
    ],
)
def test_a_volume_that_was_made_by_hand_for_a_claim(annotations, spec, is_own):
    spec = {"storageClassName": "longhorn", "accessModes": ["ReadOnlyMany"]} | spec
    volume = thing("PersistentVolume", "nas", metadata={"annotations": annotations}, spec=spec)
    assert read(claim("ReadOnlyMany"), volume)["claims"][0]["hasOwnVolume"] == is_own


def test_of_a_route_only_fields_and_hosts_are_printed():
    rule = {"match": "Host(`*.a.test`) && Header(`Key`, `hush`)", "services": [{"strategy": "hrw"}]}
    annotation = "traefik.ingress.kubernetes.io/service.middlewares"
    service = thing("Service", "a", metadata={"annotations": {annotation: "hush"}}, spec={})
    found = read(thing("IngressRoute", "a", spec={"routes": [rule]}), service)
    assert [(one["hosts"], one["fields"]) for one in found["routes"]] == [
        (
            ["*.a.test"],
            ["spec.routes", "spec.routes.match", "spec.routes.services", "spec.routes.services.strategy=hrw"],
        ),
        ([], [annotation]),
    ]
    assert "hush" not in str(found)
