import fcntl
from contextlib import closing

import pytest

from Tests.Support.isolation import Isolation


@pytest.fixture
def isolation(tmp_path):
    """Commands in here can change nothing of the host but `tmp_path`."""
    with closing(Isolation.around(tmp_path)) as isolation:
        yield isolation


@pytest.fixture
def port_of_the_shop():
    """The port from which the tutorial's shop downloads its page. Tests that run side by side take turns."""
    with open(__file__) as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield 8123
