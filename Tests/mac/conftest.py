import pytest
from simulated_mac import Mac, own_network


@pytest.fixture
def network():
    with own_network() as enter:
        yield enter


@pytest.fixture
def mac(tmp_path, network):
    return Mac(tmp_path, "limactl", vm_network=network)


@pytest.fixture(params=["limactl", "multipass"])
def any_mac(tmp_path, network, request):
    return Mac(tmp_path, request.param, vm_network=network)
