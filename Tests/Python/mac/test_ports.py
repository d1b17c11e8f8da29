"""Ports between the loopbacks of the Mac and the VM, which are in different networks."""

import contextlib
import re
import socket
from pathlib import Path

import pytest
from simulated_mac import DEADLINE, wait_for

# Like `drillctl forward`, it takes the first free port of those that it is given.
FORWARDS = """
echo 'the lab' >~/page; echo 'current-context: lab' >~/kubeconfig; echo 'the CA' >~/ca.crt; cd
exec python3 -u -c '
import contextlib, http.server, os, socketserver, sys
for port in sys.argv[2:]:
    with contextlib.suppress(OSError):
        server = socketserver.TCPServer(("127.0.0.1", int(port)), http.server.SimpleHTTPRequestHandler)
        break
print(f"  127.0.0.1:{port}  -> a.test:80\\n  127.0.0.1:{port}  -> b.test:80")
print(f"  export KUBECONFIG={os.getcwd()}/kubeconfig\\n  curl --cacert {os.getcwd()}/ca.crt URL")
server.serve_forever()' "$@" 2>/dev/null
"""


@contextlib.contextmanager
def listening(port=0):
    with socket.create_server(("127.0.0.1", int(port))) as server:
        server.settimeout(DEADLINE)
        yield server, str(server.getsockname()[1])


@pytest.fixture
def port():
    """A port on which a server with SO_REUSEADDR can listen, and which the kernel gives to nobody else."""
    with socket.socket() as reserved:
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(("127.0.0.1", 0))
        yield str(reserved.getsockname()[1])


def listeners(mac, port):
    return [line.split()[3] for line in mac.run("ss", "-Hltn", f"sport = :{port}").stdout.splitlines()]


def test_forward_offers_a_free_port_of_the_loopback_and_its_files_until_ctrl_c(any_mac, port):
    mac = any_mac
    mac.in_vm(FORWARDS)
    with listening() as (_, busy), mac.until_ctrl_c("forward", busy, port, cwd=mac.checkout) as log:
        wait_for(log, "ca.crt URL")
        assert listeners(mac, port) == [f"127.0.0.1:{port}"]
        assert mac.run("curl", "-fsS", f"http://127.0.0.1:{port}/page").stdout == "the lab\n"
        files = [Path(path) for path in re.findall(r"(?:KUBECONFIG=|--cacert )(\S+)", log.read_text())]
        assert [file.read_text() for file in files] == ["current-context: lab\n", "the CA\n"]
        assert all(file.is_relative_to(mac.world / "tmp") and file.stat().st_mode & 0o077 == 0 for file in files)
    assert listeners(mac, port) == []
    assert not any(file.exists() for file in files)


def test_a_port_that_was_taken_meanwhile_is_not_offered(mac, port):
    mac.in_vm('touch "$WORLD/began"; read -r' + FORWARDS)
    with mac.start(mac.drillctl, "forward", port) as forward:
        wait_for(mac.world / "began")
        with listening(port):
            out, err = forward.communicate("\n", timeout=DEADLINE)
    assert (forward.returncode, out) == (2, "")
    assert f"port {port} of 127.0.0.1 cannot be opened" in err


def test_host_internal_is_the_mac_for_the_listed_port_only_and_for_each_command(mac):
    with listening() as (mirror, port), listening() as (_, unlisted):
        infra = mac.project(f"downloads: {{mirrors: ['host.internal:{port}', 'nas.test:{unlisted}']}}")
        mac.in_vm(
            f'touch "$WORLD/$1"; read -r; echo $1 >/dev/tcp/127.0.0.1/{port} && ! : >/dev/tcp/127.0.0.1/{unlisted}'
        )
        with mac.start(mac.drillctl, "up", cwd=infra) as up, mac.start(mac.drillctl, "run", cwd=infra) as run:
            for name in "up", "run":
                wait_for(mac.world / name)
            for name, command in ("up", up), ("run", run):
                _, errors = command.communicate("\n", timeout=DEADLINE)
                assert command.returncode == 0 and "warning" not in errors, errors
                with mirror.accept()[0] as connection:
                    assert connection.recv(10).decode() == f"{name}\n"


def test_a_mirror_on_a_port_that_only_root_can_open_is_named(mac):
    infra = mac.project("downloads: {mirrors: host.internal}")
    assert "cannot download from port 80 of this Mac" in mac.run(mac.drillctl, "up", cwd=infra).stderr
