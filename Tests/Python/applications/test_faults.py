"""Which faults are found in a lab whose Applications are all healthy. ClusterFaultsTests.swift compares them."""

import pytest
from gitops import backends, faults, ingress, project, routers
from shaped import Cluster, pod, thing

ADMIN = "Host(`shop.test`) && PathPrefix(`/admin/`)"


class Lab(Cluster):
    """An app with two routes."""

    def __init__(self):
        backend = {"service": {"name": "shop", "port": {"number": 80}}}
        paths = [{"path": path, "pathType": "Prefix", "backend": backend} for path in ("/", "/admin/")]
        self.service = {"selector": {"app": "shop"}, "ports": [{"port": 80, "targetPort": 8080}]}
        super().__init__(
            thing("Ingress", "shop", spec={"rules": [{"host": "shop.test", "http": {"paths": paths}}]}),
            thing("Service", "shop", spec=self.service),
            pod("web"),
        )
        self.refused, self.answers = set(), {"/": [200], "/admin/": [401]}
        self.admin = {"rule": ADMIN, "service": "shop"}
        self.traefik = {"routers": {"admin@kubernetes": self.admin}}

    def status(self, _, path):
        codes = self.answers[path]
        codes.append(codes.pop(0))
        return codes[0]

    def faults(self, with_jobs=False):
        return faults.read(self, self.all("v1", "Pod"), with_jobs)["all"]


@pytest.fixture
def lab(monkeypatch, tmp_path):
    lab = Lab()
    monkeypatch.setattr(project, "STATE", tmp_path)
    monkeypatch.setattr(ingress, "status", lab.status)
    monkeypatch.setattr(routers.Routers, "read", lambda: routers.Routers(lab.traefik))
    monkeypatch.setattr(backends, "refusing", lambda _: lab.refused)
    assert lab.faults() == []
    return lab


def test_a_route_without_its_service_port(lab):
    lab.service["ports"][0]["port"] = 81
    fault = {"missingPort": {"kind": "Ingress", "route": "shop/shop", "service": "shop/shop", "port": "80"}}
    assert lab.faults() == [fault] * 2


def test_one_pod_that_refuses_or_answers_otherwise(lab):
    lab.items.append(pod("worker", "10.1.0.2"))
    lab.traefik["services"] = {"shop@kubernetes": {"loadBalancer": {"servers": [1, 2]}}}
    assert lab.faults() == []
    lab.answers["/"] = [200, 404]
    assert lab.faults() == [{"differingPods": {"page": "shop.test/", "statuses": [200, 404]}}]
    lab.refused = {("10.1.0.2", 8080)}
    fault = {"service": "shop/shop", "port": 80, "count": 2, "refusing": ["worker-1"]}
    assert lab.faults()[0] == {"refusingPods": fault}


def test_a_cron_job_that_could_not_start(lab):
    variable = {"valueFrom": {"secretKeyRef": {"name": "login", "key": "word"}}}
    spec = {"jobTemplate": {"spec": {"template": {"spec": {"containers": [{"env": [variable]}]}}}}}
    lab.items += [thing("CronJob", "backup", spec=spec), thing("Secret", "login", data={"password": ""})]
    fault = {"stuckJob": {"job": "shop/backup", "kind": "Secret", "name": "login", "key": "word"}}
    assert lab.faults(with_jobs=True) == [fault] and lab.faults() == []


def test_a_disabled_route_is_a_fault_and_a_lost_login_is_none(lab):
    lab.admin.update(status="disabled", error=["no such middleware"])
    lab.answers["/admin/"] = [200]
    assert lab.faults() == [{"disabledRoute": {"rule": ADMIN, "error": "no such middleware"}}]
