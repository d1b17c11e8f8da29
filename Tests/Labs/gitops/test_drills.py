"""A project on the base that has got a drill: `up`, `run`, `apply` and the gate."""

import json

import pytest
from gitops_project import COMMIT, DRILLCTL, MANIFEST, make_project

DRILL = """
drills:
  NoticeGone:
    cases:
      - name: deleted
        inject: {run: kubectl -n tools delete configmap notice}
        confirm: {use: kubernetes.absent, namespace: tools, objects: configmap/notice}
settle: 45s
"""
SECTION = """
## The notice is gone

```sh
kubectl -n argocd patch application by-hand --type merge --patch '{"operation": {"sync": {}}}'
```
"""
ROW = "| sandbox | The notice is gone | NoticeGone | deleted | gitops, kubernetes, recovery | 5 min | 0 writes |"

pytestmark = pytest.mark.lab(minutes=6)


@pytest.fixture(scope="module")
def drilled(new_folder, world):
    with pytest.MonkeyPatch.context() as patch:
        folder = new_folder()
        patch.setenv("XDG_CONFIG_HOME", str(folder))
        project = make_project(folder, world)
        project.write(MANIFEST, (project.top / MANIFEST).read_text() + DRILL)
        project.write("RECOVERY.md", (project.top / "RECOVERY.md").read_text() + SECTION)
        project.write("RECOVERY_MAP.md", (project.top / "RECOVERY_MAP.md").read_text() + f"{ROW} - | - | - | - |\n")
        project.run("bash", "-ec", COMMIT)
        yield project


def test_up_deploys_the_applications(drilled):
    try:
        drilled.run(DRILLCTL, "up")
        assert drilled.page("webapp.acme.test") == "hello from webapp"
    finally:
        drilled.run(DRILLCTL, "down", "--all")


def test_the_gate_applies_a_change_and_drills_it(drilled):
    drilled.run("git", "switch", "--create", "change")
    drilled.write("argocd/templates/map.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: new}}\n")
    drilled.run("bash", "-ec", COMMIT)
    assert "accepted: " in drilled.run(DRILLCTL, "gate", "--run", "--base", "main")
    verdicts = [json.loads(file.read_text()) for file in (drilled.top / "evidence").glob("**/verdict.json")]
    results = {(verdict["drill"], verdict["result"]) for verdict in verdicts}
    # The failure is that of the empty section.
    assert results == {("Apply", "passed"), ("NoticeGone", "failed"), ("NoticeGone", "passed")}


def test_apply_refuses_what_argo_cd_rejects(drilled):
    drilled.write("argocd/templates/map.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: NOT A NAME}}\n")
    assert 'Invalid value: "NOT A NAME"' in drilled.run(DRILLCTL, "apply", status=1)
