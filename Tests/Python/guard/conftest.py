"""Runs each test with Debian's ansible-core, and with the one that Tests/Support/requirements.txt pins."""

import sys
from pathlib import Path

import pytest
from laptop import Laptop


@pytest.fixture(params=[Path("/usr/bin"), Path(sys.executable).parent], ids=["debian", "pypi"])
def ansible(request):
    return request.param


@pytest.fixture
def laptop(ansible, tmp_path):
    return Laptop(ansible, tmp_path)
