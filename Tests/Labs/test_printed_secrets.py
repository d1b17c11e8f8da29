"""What a lab prints reaches the terminal and the local log, and never the evidence or the server that it is pushed to.

PRINTED_FORMS may name a file with more secrets to print, in any form.
"""

import os
import re
import subprocess
from pathlib import Path

KNOWN = re.compile(r"MARKER\d")


def add_secrets(project):
    """Returns the texts that would reveal one of the forms: their lines, and their words with letters and digits."""
    file = project.folder / "forms.txt"
    if more := os.environ.get("PRINTED_FORMS"):
        file.write_text(Path(more).read_text().rstrip("\n") + "\n" + file.read_text())
    # base64 stands in for git-crypt.
    project.git("config", "filter.git-crypt.clean", "base64")
    project.git("config", "filter.git-crypt.smudge", "base64 -d")
    (project.folder / ".gitattributes").write_text("prod.env filter=git-crypt\n")
    (project.folder / "prod.env").write_text("SMTP=MARKER1 of a filtered file\n+ redis-cli -a MARKER2xK9m ping\n")
    words = re.findall(r"(?=[a-zA-Z]*\d)(?=\d*[a-zA-Z])[a-zA-Z\d]{8,}", file.read_text())
    return {*words, *(line.strip() for line in file.read_text().splitlines() if len(line.strip()) >= 12)}


def test_no_object_of_the_pushed_evidence_has_a_secret(new_project, tmp_path):
    project = new_project("printed")
    forms = add_secrets(project)
    project.variables["CI"] = "false"
    project.add_gate("ansible", "checks: {sandbox: {ansible: []}}")
    (project.folder / "motd").write_text("hello\n")
    project.commit()

    printed = project.drillctl("run", "--verbose")
    cases = project.cases()
    assert "1 passed, 1 failed" in printed and cases["stopped"]["result"] == "passed"
    assert re.search(r"failed: CronIsDown / broken: RECOVERY.md:\d+: exit status 3\n.*\n.*`FATAL: no entry", printed)
    log = cases["broken"].folder / "local/output.log"
    assert f"output: {log}" in printed and "FORM3xK9mW2vLp7" in cases["broken"].logs["box"]
    assert "SMTP=[redacted:prod.env" in log.read_text() and "bytes left out" in log.read_text()
    assert not KNOWN.search(printed)
    report = Path(project.drillctl("report").strip()).read_text()
    assert "CronIsDown/broken/local/output.log" in report
    assert "is committed to the branch drill-evidence" in project.drillctl("gate", "--base", "base", "--run")

    for file in filter(Path.is_file, (project.folder / "evidence").rglob("*")):
        text = file.read_text()
        assert not KNOWN.search(text), file
        assert file.parent.name == "local" or [form for form in forms if form in text] == [], file
    # The local files stay out of git, even if the evidence folder is not ignored.
    (project.folder / ".gitignore").write_text("")
    added = project.git("add", "--all", "--dry-run").decode()
    assert "journal.jsonl" in added and "/local/" not in added

    server = tmp_path / "server.git"
    project.git("init", "--quiet", "--bare", server)
    project.git("push", "--quiet", "--no-verify", server, "drill-evidence")
    pushed = subprocess.check_output(["git", "-C", server, "cat-file", "--batch-all-objects", "--batch"])
    objects = pushed.decode(errors="replace")
    assert "exit status 3; its last output: `[withheld]`" in objects and "systemctl start cron" in objects
    assert [form for form in forms if form in objects + report] == [] and not KNOWN.search(objects + report)
