"""The real drillctl and real labs behind the stand-ins.

The VM has this host's network and cache, since it builds images. The Mac has a network of its own.
"""

import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest
import yaml
from simulated_mac import REPOSITORY, SWIFT_TEST, Mac, wait_for, wait_until, write

from Tests.Support.isolation import PIPES

LAB_SECONDS = 1200

SHOP = yaml.safe_load("""
settle: 10s
probes:
  page: {run: "curl -fsS http://front.shop.example/ | grep Welcome"}
  redis: {"on": store, run: redis-cli -h store ping | grep PONG}
stores:
  carts:
    write: {"on": store, run: 'redis-cli -e -h store hset carts "$1" "$(cat)"'}
    readAll: {"on": store, run: redis-cli -e -h store hgetall carts | paste - -}
changes:
  - name: upload
    paths: clones/pages/**
    apply: {run: ssh front sudo tee /var/www/html/index.html <clones/pages/index.html}
""")
FAULT = {
    "inject": {"on": "store", "run": "systemctl stop redis-server"},
    "confirm": {"on": "front", "run": "! : </dev/tcp/store/6379"},
}


@pytest.fixture(scope="module")
def prefix(tmp_path_factory):
    """The Debian package, unpacked."""
    folder = tmp_path_factory.mktemp("installed")
    made = subprocess.check_output([REPOSITORY / "Scripts/dist.sh", Path(os.environ["DRILLCTL"]).parent], text=True)
    (package,) = [line for line in made.splitlines() if line.endswith(".deb")]
    subprocess.run(["dpkg-deb", "--extract", REPOSITORY / package, folder], check=True)
    return folder / "usr"


@pytest.fixture
def enter_network():
    script = "ip link set lo up && echo up && exec cat"
    with subprocess.Popen(["unshare", "--net", "sh", "-c", script], **PIPES) as holder:
        assert holder.stdout.readline() == "up\n"
        yield lambda folder: ["nsenter", f"--target={holder.pid}", "--net", "env", f"--chdir={folder}"]


@pytest.fixture
def mac(prefix, tmp_path, enter_network):
    assert os.getuid() == 0, "only root can go from the Mac's network back to this host's"
    mac = Mac(tmp_path, "limactl", enter_network, vm_network=["nsenter", f"--target={os.getpid()}", "--net"])
    # This VM is not isolated, so it gets none of the scripts that would change it as root.
    write(mac.checkout / "Sources/Mac/guest", dict.fromkeys(["provision.sh", "install-swift.sh", "routes.py"], ""))
    mac.in_vm(f"PATH='{prefix}/bin':$PATH; exec drillctl \"$@\"")
    shutil.copytree(REPOSITORY / "Examples/shop", mac.checkout / "Examples/shop")
    mac.run("make", "install", "PREFIX=~/.local")
    cache = os.environ.get("DRILL_CACHE", Path.home() / ".cache/recovery-drills")
    downloads = [f"{name}={value}" for name, value in os.environ.items() if re.match("PIP_|SSL_|https?_proxy", name)]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as runs:
        mac.environment["VM_ENV"] = " ".join([f"DRILL_CACHE={cache}", f"DRILL_RUNS={runs}", *downloads])
        yield mac
        mac.run(mac.drillctl, "down", "--all")


def replace(file, pattern, text):
    edited, count = re.subn(pattern, text, file.read_text())
    assert count == 1, f"{file} has {pattern} {count} times"
    file.write_text(edited)


def shop_in_two_repositories(mac):
    shop = mac.repository(shutil.copytree(REPOSITORY / "Examples/shop", mac.home / "work/shop"), {})
    pages = mac.repository(mac.home / "src/pages", {"index.html": "Welcome to the shop\n"})
    for repository in shop, pages:
        mac.publish(repository)
    mac.run(mac.drillctl, "init", cwd=shop, seconds=LAB_SECONDS)

    file = shop / "drills/sandbox/profile.yml"
    manifest = yaml.safe_load(file.read_text()) | SHOP
    manifest["provision"].insert(0, {"git": {"from": "~/src/pages"}})
    manifest["drills"]["RedisIsDown"]["cases"][0] |= FAULT
    file.write_text(yaml.safe_dump(manifest, sort_keys=False))
    replace(shop / "roles/web/tasks/main.yml", r"get_url:(\s+)url: .*", r"copy:\1src: clones/pages/index.html")
    replace(shop / ".gate/rules.yml", r"\Z", "  - {paths: [clones/pages/**], classes: [ansible], why: the pages}\n")

    mac.run(mac.drillctl, "init", "--package", "https://example.org/drills.deb", "--sha256", "0" * 64, cwd=shop)
    for repository in shop, pages:
        assert (repository / ".gitea/workflows/gate.yml").exists()
        mac.repository(repository, {})
        mac.git(repository, "push")
    return shop, pages


def test_the_tutorial(mac, port_of_the_shop):
    command = sys.executable, REPOSITORY / "Scripts/dev/test-tutorial.py", mac.home / ".local"
    output = mac.run(*command, TMPDIR=str(mac.home), seconds=LAB_SECONDS).stdout
    print(output)
    assert "cannot download from port" not in output, "another program on this host has the tutorial's port"


def test_a_change_in_a_clone_passes_the_gate_and_saves_show_through_forward(mac, prefix):
    _, pages = shop_in_two_repositories(mac)
    mac.git(pages, "switch", "--create", "change")
    mac.repository(pages, {"index.html": "Welcome to the new shop\n"})
    mac.git(pages, "push", "--set-upstream", "origin", "change")
    assert "never drilled" in mac.run(mac.drillctl, "gate", cwd=pages, status=1).stdout
    assert mac.run(mac.drillctl, "gate", "--run", cwd=pages, seconds=LAB_SECONDS).stderr.endswith("next: git push\n")
    mac.git(pages, "push")

    # CI is no Mac, and has only what the server has.
    for name, branch in ("shop", "main"), ("pages", "change"):
        mac.git(mac.world, "clone", "--branch", branch, mac.home / f"server/{name}.git", f"ci/{name}")
    gate = prefix / "bin/drill-gate"
    decision = mac.run(gate, "--require-signature", cwd=mac.world / "ci/pages", HOME=str(mac.world)).stdout
    assert "accepted: " in decision

    with mac.until_ctrl_c("watch", cwd=pages) as watch:
        wait_for(watch, "up with profile", LAB_SECONDS)
        with mac.until_ctrl_c("forward", "front:80", cwd=pages) as forward:
            wait_for(forward, "-> front:80")
            address = re.search(r"127\.0\.0\.1:\d+", forward.read_text())[0]
            for page, result in ("Welcome, once", "healthy in"), ("Closed", "UNHEALTHY"), ("Welcome back", "healthy"):
                save(pages / "index.html", page, watch, result)
                assert mac.run("curl", "-fsS", f"http://{address}/").stdout == page
    print(watch.read_text(), forward.read_text())


def give_small_lab(mac):
    """Has `make drill` run the real Scripts/drill.sh and the real suites. Only SwiftPM is left out in the VM."""
    lab = shutil.copytree(Path(__file__).parent / "small", mac.checkout / "Fixtures/small")
    (lab / "RECOVERY_MAP.md").replace(mac.checkout / "RECOVERY_MAP.md")
    shutil.copytree(REPOSITORY / "Ansible", mac.checkout / "Ansible", dirs_exist_ok=True)
    shutil.copy(REPOSITORY / "Scripts/drill.sh", mac.checkout / "Scripts")
    built = Path(os.environ["DRILLCTL"]).parent
    swift = f"""#!/bin/bash
        [ "$1" = test ] || exec echo '{built}'
        exec '{built}/recovery-drillsPackageTests.xctest' --testing-library swift-testing --quiet "${{@: -2}}"
        """
    write(mac.world, {"vm/bin/swift": swift})
    (mac.world / "vm/bin/swift").chmod(0o755)
    mac.in_vm(f'[ "$1" != drill ] || exec Scripts/drill.sh; exec "{built}/drillctl" "$@"')
    return lab


def test_swift_test_passes_fails_and_ends_at_ctrl_c(mac):
    runbook = give_small_lab(mac) / "RECOVERY.md"
    mac.build_swift_package()
    mac.run(mac.drillctl, "use", "small")
    command = *SWIFT_TEST, "--filter", "VaultSeal"
    assert "the fault is confirmed" in mac.run(*command, seconds=LAB_SECONDS).stdout
    (verdict,) = mac.checkout.glob("evidence/2*/*/*/verdict.json")
    assert yaml.safe_load(verdict.read_text())["drill"] == "VaultSeal"

    replace(runbook, "/srv/open", "/srv/wrong/open")
    printed = mac.run(*command, status=1, seconds=LAB_SECONDS).stdout
    print(printed)
    issue = printed.rpartition("recorded an issue")[2]
    assert "/srv/wrong/open" in issue and "next: Correct this step of the runbook" in issue

    replace(runbook, "touch /srv/wrong/open", "sleep 100")
    runs = Path(re.search(r"DRILL_RUNS=(\S+)", mac.environment["VM_ENV"])[1])
    evidence = mac.copy_of(mac.checkout / "evidence")

    def confirmed_faults():
        return sum('"confirmed"' in journal.read_text() for journal in evidence.glob("2*/*/*/journal.jsonl"))

    with mac.start(*command) as swift:
        wait_until(lambda: confirmed_faults() == 3 or swift.poll() is not None, confirmed_faults, LAB_SECONDS)
        assert list(runs.glob("s-*")), swift.communicate()
        os.killpg(swift.pid, signal.SIGINT)
        print(swift.communicate(timeout=60))
    assert swift.returncode != 0
    assert list(runs.glob("s-*")) == []
    assert len(list(mac.checkout.glob("evidence/2*"))) == 3


def save(file, text, log, result):
    before = len(log.read_text())
    file.write_text(text)
    wait_until(lambda: f"{file.name}: {result}" in log.read_text()[before:], log.read_text)
