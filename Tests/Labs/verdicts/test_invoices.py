"""An owner's runbook, unedited, gets right verdicts from the drills that `init` drafts."""

import json
import re
import signal
import subprocess
import tempfile
import time
from contextlib import contextmanager

import pytest
from gitops_project import Output
from invoices_project import MANIFEST, RUNBOOK
from user_project import Case

RESTORE = "../erp/ops/restore-job.yaml"
WITHOUT = "s#pg_restore#pg_restore -l $dump | grep -v {} >/tmp/list; pg_restore -L /tmp/list#"
#: Each has an edit of the Job that restores, and what its verdict must say.
WRONG_RESTORES = {
    "owner": ("s/ --role=erp_role//", r"a leased login now owns \d+ objects of database erp"),
    "sequences": (WITHOUT.format("SEQUENCE.SET"), r"sequence llx_\w+ is behind"),
    "table": (WITHOUT.format("DATA.public.llx_facturedet"), "table llx_facturedet had 40 rows, has 0"),
}

COPY = """apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: copies}
spec: {storageClassName: longhorn, accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: copy}
spec:
  schedule: "0 5 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: copy
              image: {{ .Values.backup.image }}
              command: [tar, -cf, /copies/documents.tar, /documents]
              volumeMounts: [{name: documents, mountPath: /documents}, {name: copies, mountPath: /copies}]
          volumes:
            - {name: documents, persistentVolumeClaim: {claimName: documents}}
            - {name: copies, persistentVolumeClaim: {claimName: copies}}
"""

pytestmark = pytest.mark.lab(minutes=4)


@pytest.fixture(scope="module")
def drafted(invoices):
    """What the second `init` has printed."""
    printed = invoices.draft()
    invoices.commit()
    return printed


@pytest.fixture
def project(invoices, drafted):
    yield invoices
    invoices.git("checkout", "--quiet", ".")


def only_case(project, drill):
    project.drillctl("run", drill)
    (case,) = project.cases().values()
    return case


@contextmanager
def watching(project, folder):
    """Gives the output of `watch`, and the variables with which a command finds its lab."""
    with tempfile.TemporaryDirectory(dir="/var/tmp") as runs:
        process = project.start("watch", DRILL_RUNS=runs)
        try:
            yield Output.of(process, folder / "watch.log"), {"DRILL_RUNS": runs}
        finally:
            process.send_signal(signal.SIGTERM)
            process.wait(120)


def test_the_database_is_dropped_and_the_documents_are_a_gap(project, drafted):
    (case,) = project.manifest["drills"]["DatabaseDrop"]["cases"]
    assert (case["inject"]["use"], case["allowedLoss"]) == ("database.drop", ["erp"])
    assert re.search("gap: .*claim erp/documents: no job saves it", drafted)
    assert "deploying the project once" not in drafted


@pytest.mark.lab(minutes=7)
def test_all_drafted_drills_pass_and_name_the_stand_ins(project):
    project.drillctl("run")
    cases = project.cases().values()
    assert {case["drill"]: case["result"] for case in cases} == dict.fromkeys(
        ["VaultSeal", "PowerCut", "DatabaseDrop"], "passed"
    )
    for case in cases:
        named = {one["component"] for one in case["sandbox"]["substitutions"]}
        assert {"Vault's pod", "the files in your home"} <= named


@pytest.mark.parametrize("name", WRONG_RESTORES)
def test_a_wrong_restore_fails(project, name):
    script, words = WRONG_RESTORES[name]
    project.edit(RUNBOOK, f"kubectl apply -f {RESTORE}", f"sed '{script}' {RESTORE} | kubectl apply -f -")
    case = only_case(project, "DatabaseDrop")
    assert re.match(f"failed: .*{words}", case.said), case.said
    assert name != "owner" or len(case["survey"]["differences"]) == 1


@pytest.mark.parametrize("drill", ["VaultSeal", "PowerCut", "DatabaseDrop"])
def test_an_empty_section_fails(project, drill):
    project.edit(MANIFEST, "\nprobes:\n", "\nsettle: 45s\nprobes:\n")
    project.drillctl("mutate", drill, "--only", "empty")
    (file,) = project.folder.glob("evidence/mutations/latest/*/*/verdict.json")
    assert Case(file.parent)["result"] == "failed"


@pytest.mark.lab(minutes=9)
def test_a_game_day_fails_while_the_only_copy_of_the_documents_is_in_longhorn_too(project):
    rows = (project.folder / "RECOVERY_MAP.md").read_text()
    (project.folder / "RECOVERY_MAP.md").write_text(re.sub(r"\| sandbox \|(?!.*DatabaseDrop).*\n", "", rows))
    metrics = project.folder / "evidence/gameday/metrics.prom"
    printed = project.drillctl("gameday")
    assert "1 of 1 passed" in printed and re.search("gap: .*claim erp/documents: no job saves it", printed)
    assert "recovery_gameday_success 0" in metrics.read_text()

    copy = project.folder.parent / "erp/chart/templates/copy.yaml"
    try:
        copy.write_text(COPY)
        subprocess.run(["git", "add", copy], cwd=copy.parent, check=True)
        printed = project.drillctl("gameday")
        assert re.search("gap: .*claim erp/documents: its copy is in Longhorn too", printed), printed
        assert re.search("The backups +failed", printed) and "claim erp/copies" in printed
    finally:
        subprocess.run(["git", "rm", "--quiet", "--force", copy], cwd=copy.parent, check=True)


def test_a_timeout_has_the_state_of_the_pod(project):
    project.edit(MANIFEST, "  DatabaseDrop:\n", "  DatabaseDrop:\n    stepTimeout: 20s\n")
    project.edit(RUNBOOK, f"kubectl apply -f {RESTORE}", f"sed s/=erp_role/=nobody/ {RESTORE} | kubectl apply -f -")
    said = only_case(project, "DatabaseDrop").said
    assert re.search("waiting in `kubectl -n erp wait job.*pod erp/dolibarr-restore-.* has failed.*nobody", said), said
    assert "stepTimeout" not in said


def test_a_machine_that_nobody_switches_on_is_named(project):
    project.edit(MANIFEST, "  PowerCut:\n", "  PowerCut:\n    stepTimeout: 20s\n")
    project.edit(MANIFEST, "manual: {minutes: 2, does: bring-back}", "watch: 10s")
    said = only_case(project, "PowerCut").said
    assert re.match("failed: .*pi1 is still off.*does: bring-back", said) and "stepTimeout" not in said, said


def test_watch_starts_from_the_saved_lab(project, tmp_path):
    with watching(project, tmp_path) as (output, _):
        assert "from the saved lab" in output.until("up with profile", 900)
        assert ": healthy in" in output.result()


@pytest.mark.lab(minutes=6)
def test_ten_first_deployments_each_start_one_pod_once(invoices, tmp_path):
    # No lab is saved with this file.
    (unsaved := invoices.folder / "unsaved.txt").write_text(str(time.time_ns()))
    try:
        with watching(invoices, tmp_path) as (output, lab):
            assert "deploying all" in output.until("up with profile", 900)
            for number in range(10):
                if number:
                    invoices.run_once("restore", **lab)
                assert ": healthy in" in output.result()
                listed = invoices.start("shell", "--", "kubectl", "-n", "erp", "get", "events", "-ojson", **lab)
                events = json.loads(listed.communicate()[0])["items"]
                pods = [one["reason"] for one in events if one["reason"] in ("Scheduled", "Started", "Killing")]
                starts = [one["count"] for one in events if one["reason"] == "Started"]
                assert (sorted(pods), starts) == (["Scheduled", "Started"], [1])
    finally:
        unsaved.unlink()
