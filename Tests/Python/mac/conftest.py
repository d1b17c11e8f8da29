import pytest
from simulated_mac import isolated_mac


@pytest.fixture
def mac(tmp_path):
    with isolated_mac(tmp_path, "limactl") as mac:
        yield mac


@pytest.fixture(params=["limactl", "multipass"])
def any_mac(tmp_path, request):
    with isolated_mac(tmp_path, request.param) as mac:
        yield mac
