"""The oldest released project still passes its drills. Tests/Python/test_released_files.py opens them all."""

import functools
import threading
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest

from Tests.Support.released import Shop


@pytest.fixture
def release(tmp_path_factory, port_of_the_shop):
    """Serves the file that the shop's play downloads."""
    folder = tmp_path_factory.mktemp("release")
    (folder / "index.html").write_text("Welcome to the shop\n")
    handler = functools.partial(SimpleHTTPRequestHandler, directory=folder)
    with ThreadingHTTPServer(("127.0.0.1", port_of_the_shop), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield
        server.shutdown()


def test_it_passes_all_its_drills_and_its_trail_verifies(release, tmp_path):
    said = Shop("shop", tmp_path).run('CI=true "$DRILLCTL" run; "$DRILLCTL" verify')
    assert "1 passed, 0 failed, 0 unproven" in said
