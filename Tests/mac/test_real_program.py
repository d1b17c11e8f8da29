"""The real drillctl and real labs behind the stand-ins.

The VM has this host's network and cache, since it builds images. The Mac has a network of its own.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest
import yaml
from simulated_mac import REPOSITORY, Mac, wait_for, wait_until, write

from Tests.isolation import PIPES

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

pytestmark = pytest.mark.lab(minutes=6)


@pytest.fixture(scope="module")
def prefix(tmp_path_factory):
    folder = tmp_path_factory.mktemp("installed")
    subprocess.run([REPOSITORY / "Scripts/install.sh", Path(os.environ["DRILLCTL"]).parent, folder], check=True)
    return folder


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
    write(mac.checkout / "Scripts/mac/guest", dict.fromkeys(["provision.sh", "install-swift.sh", "routes.py"], ""))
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


def test_the_tutorial(mac):
    command = sys.executable, REPOSITORY / "Scripts/test-tutorial.py", mac.home / ".local"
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
    assert "accepted: 1 file of class ansible" in decision

    with mac.until_ctrl_c("watch", cwd=pages) as watch:
        wait_for(watch, "up with profile", LAB_SECONDS)
        with mac.until_ctrl_c("forward", "front:80", cwd=pages) as forward:
            wait_for(forward, "-> front:80")
            address = re.search(r"127\.0\.0\.1:\d+", forward.read_text())[0]
            for page, result in ("Welcome, once", "healthy in"), ("Closed", "UNHEALTHY"), ("Welcome back", "healthy"):
                save(pages / "index.html", page, watch, result)
                assert mac.run("curl", "-fsS", f"http://{address}/").stdout == page
    print(watch.read_text(), forward.read_text())


def save(file, text, log, result):
    before = len(log.read_text())
    file.write_text(text)
    wait_until(lambda: f"{file.name}: {result}" in log.read_text()[before:], log.read_text)
