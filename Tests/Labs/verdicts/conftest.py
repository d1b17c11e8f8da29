import functools
import os
import subprocess
import tempfile
import threading
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from charts_project import charts_project
from invoices_project import invoices_project
from releases_project import releases_project
from user_project import Project


@pytest.fixture(scope="session")
def new_project(tmp_path_factory):
    return lambda source: Project(source, tmp_path_factory.mktemp("verdicts"))


@pytest.fixture
def charts():
    with charts_project() as project:
        yield project


@pytest.fixture
def releases():
    with releases_project() as project:
        yield project


@pytest.fixture(scope="module")
def invoices():
    with invoices_project() as project:
        yield project


@pytest.fixture(scope="module")
def host():
    """The variables for a cache and a folder of sandboxes of their own, since the tests prune and end what is there."""
    usual = Path(os.environ.get("DRILL_CACHE", Path.home() / ".cache/recovery-drills"))
    with tempfile.TemporaryDirectory(dir="/var/tmp") as cache, tempfile.TemporaryDirectory(dir="/var/tmp") as runs:
        # This saves building an image. Only root may link to files of subordinate ids.
        if os.getuid() == 0 and usual.exists() and usual.stat().st_dev == os.stat(cache).st_dev:
            for image in usual.glob("image/" + "?" * 16):
                subprocess.run(["cp", "-al", "--parents", image.relative_to(usual), cache], cwd=usual, check=True)
        # In CI no failed build is kept.
        variables = {name: value for name, value in os.environ.items() if name != "CI" and "DRILL_" not in name}
        variables |= {"DRILL_CACHE": cache, "DRILL_RUNS": runs, "DRILL_SPARE": "0"}
        yield variables
        subprocess.run([os.environ["DRILLCTL"], "cache", "prune", "--all"], env=variables, check=True)


@pytest.fixture(scope="module")
def drillctl(host):
    """Runs a command in a project, checks its exit status, and returns all that it has printed."""

    def run(project, *arguments, status=0):
        command = [os.environ["DRILLCTL"], *arguments]
        ended = subprocess.run(command, cwd=project.folder, env=host, input="", capture_output=True, text=True)
        assert ended.returncode == status, ended.stdout + ended.stderr
        return ended.stdout + ended.stderr

    return run


@pytest.fixture(scope="module")
def release(tmp_path_factory):
    """Serves the file that the shop's play downloads."""
    folder = tmp_path_factory.mktemp("release")
    (folder / "index.html").write_text("Welcome to the shop\n")
    handler = functools.partial(SimpleHTTPRequestHandler, directory=folder)
    with ThreadingHTTPServer(("127.0.0.1", 8123), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield
        server.shutdown()
