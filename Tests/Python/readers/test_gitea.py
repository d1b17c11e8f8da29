"""The real Gitea, with its default queue and index."""

import cluster_tools
import pytest

pytestmark = pytest.mark.slow

GITEA = "setpriv --reuid nobody env USER=nobody HOME=/srv/gitea gitea --work-path /srv/gitea"
API = "curl -fsS -u ann:made-up-password http://127.0.0.1:3000/api/v1"
STOP = "pid=$(pgrep -x gitea); kill $pid; while [ -e /proc/$pid/cwd ]; do sleep 0.1; done"


def start(machine):
    wait = "curl -fs --retry 80 --retry-delay 1 --retry-all-errors 127.0.0.1:3000/api/healthz"
    machine.serve(f"exec {GITEA} web", until=wait)


def test_the_queue_and_the_index_may_be_older_or_new_and_an_issue_must_stay(machine):
    def lost_by(script):
        machine.run(f"{STOP}; cd /srv/gitea/data; {script}")
        start(machine)
        return before.lost_in(machine.read("folders", folders=["/srv/gitea"]))

    cluster_tools.install(machine, "gitea", "gitea")
    settings = "[security]\nINSTALL_LOCK = true\n[database]\nDB_TYPE = sqlite3\n"
    machine.run("mkdir -p /srv/gitea/custom/conf; cd /srv/gitea; cat >custom/conf/app.ini; chown -R nobody .", settings)
    start(machine)
    machine.run(f"""{GITEA} admin user create --username ann --password made-up-password --email ann@lab.test
        {API}/user/repos -d name=shop; {STOP}; cp -a /srv/gitea/data /tmp/old""")
    start(machine)
    machine.run(f"{API}/repos/ann/shop/issues -d title=leak")
    is_found = f"{API}/repos/issues/search?q=leak | grep leak"
    machine.serve("true", until=is_found)
    before = machine.read("folders", folders=["/srv/gitea"])

    assert lost_by("rm -r queues indexers; cp -a /tmp/old/{queues,indexers} .") == {}
    assert lost_by("rm -r queues indexers") == {}
    machine.serve("true", until=is_found)
    assert lost_by("cp /tmp/old/gitea.db .")["table issue"] == ["1 rows"]
