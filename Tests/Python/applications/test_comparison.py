"""Which faults are found in a lab whose Applications are all healthy."""

import pytest
from gitops import backends, comparison, ingress, project, routers, status
from gitops.comparison import Comparison, Purpose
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

    def judged(self, purpose):
        judge, findings = Comparison(self, purpose), status.Findings()
        judge.await_traefik()
        judge.judge(self.all("v1", "Pod"), findings)
        judge.conclude(findings, has_failed=bool(findings.problems))
        self.notes = findings.notes
        return findings.problems

    def save(self, tree):
        with project.remembered("pushed") as pushed:
            pushed["shop"] = {"tree": tree}
        comparison.after_push()
        return self.judged(Purpose.SAVE)


@pytest.fixture
def lab(monkeypatch, tmp_path):
    lab = Lab()
    monkeypatch.setattr(project, "STATE", tmp_path)
    monkeypatch.setattr(comparison, "READING", 0)
    monkeypatch.setattr(ingress, "status", lab.status)
    monkeypatch.setattr(routers.Routers, "read", lambda: routers.Routers(lab.traefik))
    monkeypatch.setattr(backends, "refusing", lambda _: lab.refused)
    assert lab.save("first") == []
    return lab


def test_a_route_without_its_service_port(lab):
    lab.service["ports"][0]["port"] = 81
    assert lab.save("edit") == ["Ingress shop/shop names port 80 of Service shop/shop, which does not exist"]


def test_a_save_without_a_change_accepts_a_fault(lab):
    lab.service["ports"][0]["port"] = 81
    assert lab.save("edit") and lab.notes == [comparison.ADVICE]
    assert lab.save("edit") == [] and lab.notes[0].startswith("not counted: Ingress shop/shop")


def test_one_pod_that_refuses_or_answers_otherwise(lab):
    lab.items.append(pod("worker", "10.1.0.2"))
    lab.traefik["services"] = {"shop@kubernetes": {"loadBalancer": {"servers": [1, 2]}}}
    assert lab.save("two good pods") == []
    lab.answers["/"] = [200, 404]
    assert lab.save("another app") == ["shop.test/ answers 200 and 404 in turn, so its pods differ"]
    lab.refused = {("10.1.0.2", 8080)}
    assert "port 80 of Service shop/shop leads to 2 pods, and is refused by worker-1" in lab.save("a worker")[0]


def test_a_cron_job_that_could_not_start(lab):
    variable = {"valueFrom": {"secretKeyRef": {"name": "login", "key": "word"}}}
    spec = {"jobTemplate": {"spec": {"template": {"spec": {"containers": [{"env": [variable]}]}}}}}
    lab.items += [thing("CronJob", "backup", spec=spec), thing("Secret", "login", data={"password": ""})]
    assert lab.save("edit") == ["CronJob shop/backup cannot start its pod: Secret login has no key word"]


def test_a_change_fails_for_a_new_fault_only_and_leaves_losses_to_the_judges(lab):
    comparison.before_change(lab)
    lab.admin.update(status="disabled", error=["no such middleware"])
    lab.answers["/admin/"] = [200]
    assert lab.judged(Purpose.CHANGE) == [f"Traefik has disabled the route {ADMIN}: no such middleware"]
    comparison.before_change(lab)
    assert lab.judged(Purpose.CHANGE) == []
