"""The machines' image on a host with the apt sources of Debian's cloud image, which the Mac's VM is."""

import contextlib
import functools
import hashlib
import http.server
import subprocess
import threading

import pytest
from simulated_mac import DEADLINE, REPOSITORY, write

PACKAGES = "Package: hello\nVersion: 1\nArchitecture: all\nFilename: hello.deb\nSize: 1\n"
RELEASE = f"""Origin: Debian
Codename: bookworm
Date: Sat, 01 Jan 2022 00:00:00 UTC
Components: main
Architectures: amd64
SHA256:
 {hashlib.sha256(PACKAGES.encode()).hexdigest()} {len(PACKAGES)} main/binary-amd64/Packages
"""


@pytest.fixture
def mirror(tmp_path):
    """The URL of a Debian mirror on loopback, whose files are in the folder `debian`."""
    write(tmp_path / "debian/dists/bookworm", {"Release": RELEASE, "main/binary-amd64/Packages": PACKAGES})
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=tmp_path)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server, contextlib.ExitStack() as stack:
        threading.Thread(target=server.serve_forever).start()
        stack.callback(server.shutdown)
        yield f"http://127.0.0.1:{server.server_port}/debian"


def begin_image(folder, address, suite="bookworm"):
    """Runs image.sh with the real apt and this one source, up to an mmdebstrap that only keeps the sources it gets."""
    write(
        folder,
        {
            "apt.conf": f'Dir "{folder}"; APT::Architecture amd64; APT::Sandbox::User root;\n',
            "etc/apt/sources.list": f"deb [trusted=yes] {address} bookworm main\n",
            "var/lib/apt/lists/partial/empty": "",
            "var/lib/dpkg/status": "",
            "bin/mmdebstrap": '#!/bin/bash\ncp "${!#}" sources; exit 1\n',
        },
    )
    (folder / "bin/mmdebstrap").chmod(0o755)
    environment = {"PATH": f"{folder}/bin:/usr/bin:/bin", "APT_CONFIG": f"{folder}/apt.conf"}
    run = functools.partial(subprocess.run, cwd=folder, env=environment, text=True, timeout=DEADLINE)
    run(["apt-get", "update", "--error-on=any"], check=True)
    script = REPOSITORY / "Sources/ContainerProvider/Scripts/image.sh"
    return run(["bash", script, "tree", suite, "deploy"], capture_output=True).stderr


def test_a_list_of_mirrors_becomes_its_first_url(tmp_path, mirror):
    write(tmp_path, {"debian.list": f"# nearest first\n{mirror}\tpriority:1\n{mirror}-other\tpriority:2\n"})
    begin_image(tmp_path, f"mirror+file://{tmp_path}/debian.list")
    assert (tmp_path / "sources").read_text() == f"deb {mirror} bookworm main\n"


def test_a_url_stays(tmp_path, mirror):
    begin_image(tmp_path, mirror)
    assert (tmp_path / "sources").read_text() == f"deb {mirror}/ bookworm main\n"


@pytest.mark.usefixtures("mirror")
def test_a_list_without_a_url_is_named(tmp_path):
    write(tmp_path, {"debian.list": f"file:{tmp_path}/debian\n"})
    errors = begin_image(tmp_path, f"mirror+file://{tmp_path}/debian.list")
    assert f"{tmp_path}/debian.list names no mirror that a machine can reach" in errors
    assert not (tmp_path / "sources").exists()


def test_another_release_comes_from_the_same_mirror(tmp_path, mirror):
    write(tmp_path / "debian/dists/trixie", {"Release": ""})
    begin_image(tmp_path, mirror, "trixie")
    assert (tmp_path / "sources").read_text() == f"deb {mirror}/ trixie main\n"


def test_a_mirror_without_that_release_is_not_used(tmp_path, mirror):
    assert "no mirror of this host has Debian trixie" in begin_image(tmp_path, mirror, "trixie")
