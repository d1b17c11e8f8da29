from contextlib import closing, contextmanager
from functools import partial

import pytest
from simulated_mac import MAC_TOOLS, Mac

from Tests.isolation import Isolation


@contextmanager
def isolated_mac(folder, manager):
    """Tests send signals to the Mac's commands, and connect to its loopback. So only the VM has its own network."""
    with closing(Isolation.around(folder, *filter(None, [MAC_TOOLS]), shares_processes=True)) as isolation:
        isolation.run("mkdir /etc/ssh")
        enter = partial(isolation.enter, without=["net"])
        yield Mac(folder, manager, enter, vm_network=["nsenter", f"--target={isolation.pid}", "--net"])


@pytest.fixture
def mac(tmp_path):
    with isolated_mac(tmp_path, "limactl") as mac:
        yield mac


@pytest.fixture(params=["limactl", "multipass"])
def any_mac(tmp_path, request):
    with isolated_mac(tmp_path, request.param) as mac:
        yield mac
