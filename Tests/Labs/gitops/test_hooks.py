"""An Application stays Synced if only its hook is edited. `apply` runs that hook all the same."""

import shutil

import pytest
from gitops_project import COMMIT, DRILLCTL, Project
from world import LAB, shell

FILE = "chart/templates/migrate.yaml"
MIGRATION = "create table if not exists tags as select 1"
HOOK = """
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: {argocd.argoproj.io/hook: PostSync, argocd.argoproj.io/hook-delete-policy: HookSucceeded}
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: {{ .Values.image }}
          command: [sqlite3, -cmd, .timeout 9000, /data/notes.db, SQL]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
"""

pytestmark = pytest.mark.lab(minutes=6)


def test_an_edited_hook_that_deletes_rows_fails_the_change(new_folder, world):
    project = Project(shutil.copytree(LAB.with_name("notes"), new_folder() / "notes"), world)
    project.write(FILE, HOOK.replace("SQL", MIGRATION))
    origin = "https://gitea.acme.test/acme-org/notes"
    shell(f"git init --quiet --initial-branch=main && git remote add origin {origin} && {COMMIT}", project.top)
    shell(f"{DRILLCTL} init && {DRILLCTL} checkpoint && {COMMIT}", project.top)
    archive = project.top / "drills/sandbox/images/notes.tar"
    world.save_image("gitea.acme.test/acme-org/notes:1", archive, ("busybox", "database"))
    project.edit(FILE, MIGRATION, "delete from tags")
    said = project.run("env", "CI=true", DRILLCTL, "apply", status=1)
    assert "data is lost" in said and "table tags" in said, said
