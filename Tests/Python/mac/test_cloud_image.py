"""The machines' image on a host with the apt sources of Debian's cloud image, which the Mac's VM is."""

import hashlib

import pytest
from simulated_mac import REPOSITORY, write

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
def mirror(isolation, tmp_path):
    """The URL of a Debian mirror on loopback, whose files are in the folder `debian`."""
    write(tmp_path / "debian/dists/bookworm", {"Release": RELEASE, "main/binary-amd64/Packages": PACKAGES})
    isolation.serve("python3 -m http.server --bind 127.0.0.1 8080", until=": </dev/tcp/127.0.0.1/8080")
    return "http://127.0.0.1:8080/debian"


def begin_image(isolation, address, suite="bookworm"):
    """Runs image.sh with the real apt and this one source, up to an mmdebstrap that only keeps the sources it gets."""
    folder = isolation.folder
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
    isolation.variables |= {"PATH": f"{folder}/bin:/usr/bin", "APT_CONFIG": f"{folder}/apt.conf"}
    isolation.run("apt-get update --error-on=any")
    return isolation.call(
        f"bash '{REPOSITORY}/Sources/Sandbox/ContainerProvider/Scripts/image.sh' tree {suite} deploy"
    ).stderr


def test_a_list_of_mirrors_becomes_its_first_url(isolation, tmp_path, mirror):
    write(tmp_path, {"debian.list": f"# nearest first\n{mirror}\tpriority:1\n{mirror}-other\tpriority:2\n"})
    begin_image(isolation, f"mirror+file://{tmp_path}/debian.list")
    assert (tmp_path / "sources").read_text() == f"deb {mirror} bookworm main\n"


def test_a_url_stays(isolation, tmp_path, mirror):
    begin_image(isolation, mirror)
    assert (tmp_path / "sources").read_text() == f"deb {mirror}/ bookworm main\n"


@pytest.mark.usefixtures("mirror")
def test_a_list_without_a_url_is_named(isolation, tmp_path):
    write(tmp_path, {"debian.list": f"file:{tmp_path}/debian\n"})
    errors = begin_image(isolation, f"mirror+file://{tmp_path}/debian.list")
    assert f"{tmp_path}/debian.list names no mirror that a machine can reach" in errors
    assert not (tmp_path / "sources").exists()


def test_another_release_comes_from_the_same_mirror(isolation, tmp_path, mirror):
    write(tmp_path / "debian/dists/trixie", {"Release": ""})
    begin_image(isolation, mirror, "trixie")
    assert (tmp_path / "sources").read_text() == f"deb {mirror}/ trixie main\n"


def test_a_mirror_without_that_release_is_not_used(isolation, mirror):
    assert "no mirror of this host has Debian trixie" in begin_image(isolation, mirror, "trixie")
