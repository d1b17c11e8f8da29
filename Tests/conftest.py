from contextlib import closing

import pytest

from Tests.Support.isolation import Isolation


@pytest.fixture
def isolation(tmp_path):
    """Commands in here can change nothing of the host but `tmp_path`."""
    with closing(Isolation.around(tmp_path)) as isolation:
        yield isolation
