"""What is read of workloads, and how their probes are sent."""

import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from components import kubelet_probe, workloads

META = {"namespace": "shop", "name": "shop"}
VARIABLE = {"env": [{"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "login", "key": "password"}}}]}
VOLUME = {"name": "login", "secret": {"secretName": "login"}}


def deployment(container, annotations=None, surge="25%", **pod):
    spec = {"template": {"spec": {"containers": [container], **pod}}, "replicas": 1}
    spec["strategy"] = {"rollingUpdate": {"maxSurge": surge}}
    return {"kind": "Deployment", "metadata": META | {"annotations": annotations or {}}, "spec": spec}


def leases(workload, *targets):
    spec = {"destination": {"name": "login"}}
    spec["rolloutRestartTargets"] = [{"kind": kind, "name": name} for kind, name in targets]
    found = workloads.leases_without_restart(workload, [{"metadata": META, "spec": spec}])
    return [one["isReadOnce"] for one in found]


@pytest.mark.parametrize(
    ("container", "is_read_once"),
    [
        (VARIABLE, True),
        ({"envFrom": [{"secretRef": {"name": "login"}}]}, True),
        ({"volumeMounts": [{"name": "login", "subPath": "password"}]}, True),
        ({"volumeMounts": [{"name": "login"}]}, False),
    ],
)
def test_a_lease_needs_its_own_workload_as_a_target(container, is_read_once):
    workload = deployment(container, volumes=[VOLUME])
    assert leases(workload) == [is_read_once]
    assert leases(workload, ("StatefulSet", "shop"), ("Deployment", "shopp")) == [is_read_once]
    assert leases(workload, ("Deployment", "shop")) == []


def test_a_workload_names_the_settings_that_it_reads():
    volumes = [{"name": "rules", "projected": {"sources": [{"configMap": {"name": "rules"}}]}}]
    container = VARIABLE | {"envFrom": [{"configMapRef": {"name": "options"}}]}
    found = workloads.restart(deployment(container, volumes=volumes), [])
    assert found["reads"] == ["ConfigMap shop/options", "ConfigMap shop/rules", "Secret shop/login"]


def test_a_lease_that_is_not_used_does_not_count():
    assert leases(deployment({"env": [{"name": "secret", "value": "login"}]})) == []


@pytest.mark.parametrize(
    ("key", "value", "covers_the_secret"),
    [
        ("reloader.stakater.com/auto", "true", True),
        ("secret.reloader.stakater.com/reload", "other, log.*", True),
        ("secret.reloader.stakater.com/reload", "other", False),
        ("configmap.reloader.stakater.com/reload", "login", False),
    ],
)
def test_an_annotation_for_a_reloader_leaves_only_a_warning(key, value, covers_the_secret):
    on_pods = deployment(VARIABLE)
    on_pods["spec"]["template"]["metadata"] = {"annotations": {key: value}}
    assert leases(deployment(VARIABLE, {key: value})) == leases(on_pods) == [not covers_the_secret]


def test_a_command_of_a_probe_is_expanded_as_by_the_kubelet():
    container = {"env": [{"name": "USER", "value": "app"}, *VARIABLE["env"]]}
    words = ["-p$$PASSWORD", "$(USER):$(PASSWORD)", "$$(USER)", "$(date)"]
    assert workloads.expanded(words, container) == ["-p$PASSWORD", "app:", "$(USER)", "$(date)"]


@pytest.mark.parametrize(
    ("mode", "settings", "expected"),
    [
        ("ReadWriteOnce", {}, ["data"]),
        ("ReadWriteMany", {}, []),
        ("ReadWriteOnce", {"surge": 0}, []),
        ("ReadWriteOnce", {"nodeSelector": {"kubernetes.io/hostname": "pi2"}}, []),
        ("ReadWriteOncePod", {"nodeSelector": {"kubernetes.io/hostname": "pi2"}}, ["data"]),
    ],
)
def test_two_pods_contest_a_claim(mode, settings, expected):
    workload = deployment({}, volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}], **settings)
    claim = {"metadata": META | {"name": "data"}, "spec": {"accessModes": [mode]}}
    assert workloads.contested_claims(workload, [claim]) == expected


class App(BaseHTTPRequestHandler):
    def do_GET(self):
        target = {"/old": "/healthz", "/lost": "/gone", "/away": "https://login.test/", "/loop": "/loop"}.get(self.path)
        is_known = self.path == "/healthz" or self.path == "/named" and self.headers["Host"] == "shop.test"
        self.send_response(302 if target else 200 if is_known else 404)
        if target:
            self.send_header("Location", target)
        self.end_headers()

    def log_message(self, *_):
        pass


@pytest.fixture(scope="module")
def port():
    with HTTPServer(("127.0.0.1", 0), App) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server.server_port
        server.shutdown()


@pytest.mark.parametrize(
    ("action", "error"),
    [
        ({"path": "/healthz"}, None),
        ({"path": "/old"}, None),
        ({"path": "/away"}, None),
        ({"path": "/named", "httpHeaders": [{"name": "host", "value": "shop.test"}]}, None),
        ({"path": "/named"}, "GET /named gives status 404"),
        ({"path": "/lost"}, "GET /lost gives status 404"),
        ({"path": "/loop"}, "GET /loop is redirected 10 times"),
        ({"path": "/healthz", "port": "http"}, "the container has no port with the name http"),
    ],
)
def test_a_probe_is_judged_as_the_kubelet_does(port, action, error):
    container = {"ports": [{"name": "web", "containerPort": port}]}
    probe = workloads.request({"httpGet": {"port": "web"} | action}, container, {"status": {"podIP": "127.0.0.1"}})
    assert kubelet_probe.error_of(probe, 5) == error


def test_a_probe_fails_with_the_wrong_scheme(port):
    probe = {"kind": "httpGet", "host": "127.0.0.1", "port": port, "path": "/healthz", "scheme": "HTTPS"}
    assert "ssl" in kubelet_probe.error_of(probe, 1) or "timed out" in kubelet_probe.error_of(probe, 1)


@pytest.mark.parametrize(
    ("strategy", "steps"),
    [
        ("RollingUpdate", ["rollout restart statefulset/shop", "rollout status statefulset/shop"]),
        ("OnDelete", ["delete pods shop-0"]),
    ],
)
def test_how_the_pods_of_a_workload_are_replaced(strategy, steps):
    workload = {"kind": "StatefulSet", "metadata": META, "spec": {"updateStrategy": {"type": strategy}}}
    pods = [
        {"metadata": META | {"name": f"{name}-0", "ownerReferences": [{"kind": "StatefulSet", "name": name}]}}
        for name in ("shop", "cache")
    ]
    assert workloads.restart_of(workload, pods) == [["--namespace=shop", *step.split()] for step in steps]
