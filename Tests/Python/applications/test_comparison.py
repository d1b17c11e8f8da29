"""What `watch` says about a save whose Applications are all healthy."""

from types import SimpleNamespace

import pytest
from gitops import backends, comparison, ingress, mounts, project, routers, status
from gitops.comparison import Comparison, Purpose
from shaped import Cluster, pod, thing

ADMIN = "Host(`shop.test`) && PathPrefix(`/admin/`)"
SETTING = {"name": "DB", "value": "/data/urls.db"}


class Lab(Cluster):
    """An app with a claim, a page with a login, and a stand-in in a chain."""

    def __init__(self):
        backend = {"service": {"name": "shop", "port": {"number": 80}}}
        paths = [{"path": path, "pathType": "Prefix", "backend": backend} for path in ("/", "/admin/")]
        self.service = {"selector": {"app": "shop"}, "ports": [{"port": 80, "targetPort": 8080}]}
        super().__init__(
            thing("Ingress", "shop", spec={"rules": [{"host": "shop.test", "http": {"paths": paths}}]}),
            thing("Service", "shop", spec=self.service),
        )
        self.claim("links", "one")
        self.mount({"mountPath": "/data"})
        self.files, self.refused, self.answers = ["/v/one/urls.db"], set(), {"/": [200], "/admin/": [401]}
        self.admin = {"rule": ADMIN, "middlewares": ["home"], "service": "shop"}
        self.traefik = {
            "routers": {
                "admin@kubernetes": self.admin,
                "all@kubernetes": {"rule": "Host(`shop.test`)", "service": "shop"},
            },
            "middlewares": {
                "home@kubernetes": {"chain": {"middlewares": ["localIp@file"]}},
                "localIp@file": {"headers": {"customRequestHeaders": {"X-Stand-In": "localIp"}}},
            },
        }

    def replace(self, *items):
        self.items = [one for one in self.items if one["kind"] not in {item["kind"] for item in items}] + list(items)

    def claim(self, name, volume):
        self.claim_name = name
        stored = thing("PersistentVolume", volume, spec={"local": {"path": f"/v/{volume}"}})
        self.replace(stored, thing("PersistentVolumeClaim", name, spec={"volumeName": volume}))

    def mount(self, *places, name="web", env=(SETTING,)):
        volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": self.claim_name}}, {"name": "empty"}]
        self.replace(pod(name, volumes=volumes, env=list(env), volumeMounts=[{"name": "data"} | one for one in places]))

    def answer(self, _, path):
        codes = self.answers[path]
        codes.append(codes.pop(0))
        return SimpleNamespace(status=codes[0], getheader=lambda _: "/login" if codes[0] == 302 else None)

    def judged(self, purpose):
        judge, findings = Comparison(self, purpose), status.Findings()
        judge.await_traefik()
        judge.judge(self.all("v1", "Pod"), findings)
        judge.conclude(findings, has_failed=bool(findings.problems))
        self.notes = findings.notes
        return findings.problems

    def save(self, tree, change=lambda: None):
        comparison.before_save(self)
        with project.remembered("pushed") as pushed:
            pushed["shop"] = {"tree": tree}
        comparison.after_push()
        change()
        return self.judged(Purpose.SAVE)


@pytest.fixture
def lab(monkeypatch, tmp_path):
    lab = Lab()
    monkeypatch.setattr(project, "STATE", tmp_path)
    monkeypatch.setattr(comparison, "READING", 0)
    monkeypatch.setattr(ingress, "answer", lab.answer)
    monkeypatch.setattr(routers.Routers, "read", lambda: routers.Routers(lab.traefik))
    monkeypatch.setattr(backends, "refusing", lambda _: lab.refused)
    monkeypatch.setattr(mounts, "stored_files", lambda *_: lab.files)
    assert lab.save("first") == []
    return lab


@pytest.mark.parametrize(
    ("places", "name", "words"),
    [
        ([{"mountPath": "/data", "subPath": "db"}], "web", "no longer sees urls.db in the claim shop/links"),
        ([{"mountPath": "/data", "subPath": "db"}], "renamed", "of Deployment shop/web no longer sees urls.db"),
        ([{"mountPath": "/data", "name": "empty"}], "web", "no longer sees urls.db"),
        ([{"mountPath": "/data"}, {"mountPath": "/data/urls.db", "name": "empty"}], "web", "no longer sees urls.db"),
        ([{"mountPath": "/srv"}], "web", "has /data at /srv now, but no setting of it names that path"),
    ],
)
def test_hidden_data_is_unhealthy_until_it_is_seen_again(lab, places, name, words):
    (problem,) = lab.save("edit", lambda: lab.mount(*places, name=name))
    assert problem.startswith("data is hidden: ") and words in problem
    assert lab.save("another edit") == [problem]
    assert lab.save("the fix", lambda: lab.mount({"mountPath": "/data"})) == []


def test_a_dropped_sub_path_hides_data(lab):
    lab.files = ["/v/one/db/urls.db"]
    assert lab.save("the files were moved", lambda: lab.mount({"mountPath": "/data", "subPath": "db"})) == []
    assert "has /data at /data/db now" in lab.save("edit", lambda: lab.mount({"mountPath": "/data"}))[0]


def test_data_that_is_still_seen_is_healthy(lab):
    assert lab.save("1", lambda: lab.mount({"mountPath": "/data"}, name="renamed")) == []
    assert lab.save("2", lambda: lab.mount({"mountPath": "/srv"}, env=[SETTING | {"value": "/srv/urls.db"}])) == []
    assert lab.save("3", lambda: lab.mount({"mountPath": "/opt"}, env=[SETTING | {"value": "/opt/urls.db"}])) == []
    assert lab.save("4", lambda: (lab.claim("other", "one"), lab.mount({"mountPath": "/opt"}))) == []


def test_a_deleted_claim_is_unhealthy_and_comes_back_empty(lab):
    def use(name, volume):
        return lambda: (lab.claim(name, volume), lab.mount({"mountPath": "/data"}))

    assert lab.save("edit", use("other", "two")) == ["data is gone: the claim shop/links was deleted"]
    assert lab.save("back, with another edit", use("links", "three")) == []
    assert "the claim shop/links is back, but empty" in lab.notes[0]
    assert lab.save("replace", use("links", "four")) == ["data is gone: the claim shop/links has a new volume"]


def test_a_claim_that_was_replaced_by_hand_is_not_blamed_on_a_save(lab):
    lab.claim("links", "two")
    assert lab.save("edit") == []


def test_a_save_without_a_change_accepts_a_loss(lab):
    lab.answers["/admin/"] = [200]
    assert lab.save("edit") == ["shop.test/admin/ no longer asks for a login: it answers 200"]
    assert lab.notes == [comparison.ADVICE]
    assert lab.save("edit") == [] and lab.notes[0].startswith("not counted: shop.test/admin/")
    assert lab.save("next") == [] and lab.notes == []


def test_another_kind_of_login_is_no_loss_and_neither_is_going_back_to_the_start(lab):
    lab.answers = {"/": [401], "/admin/": [302]}
    assert lab.save("edit") == []
    lab.answers = {"/": [200], "/admin/": [401]}
    assert lab.save("first") == [] and lab.notes[0].startswith("taken back: shop.test/ ")


def test_a_wider_route_does_not_hide_a_lost_stand_in(lab):
    del lab.traefik["routers"]["admin@kubernetes"]
    assert lab.save("edit") == ["shop.test/admin/ has lost the middleware localIp@file, which guards it in production"]


def test_a_list_of_addresses_may_be_renamed_but_not_dropped(lab):
    lab.traefik["middlewares"] |= dict.fromkeys(["a@file", "b@file"], {"ipAllowList": {}})
    for name in ("a@file", "b@file"):
        lab.admin["middlewares"] = ["home", name]
        assert lab.save(name) == []
    lab.admin["middlewares"] = ["home"]
    assert "has lost the middleware ipAllowList" in lab.save("edit")[0]


def test_a_route_without_its_service_port(lab):
    lab.service["ports"][0]["port"] = 81
    assert lab.save("edit") == ["Ingress shop/shop names port 80 of Service shop/shop, which does not exist"]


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
    lab.claim("other", "two")
    assert lab.judged(Purpose.CHANGE) == [f"Traefik has disabled the route {ADMIN}: no such middleware"]
    assert lab.judged(Purpose.LENIENT_CHANGE) == [] and "`schema: 4`" in lab.notes[0]
    comparison.before_change(lab)
    assert lab.judged(Purpose.CHANGE) == []
