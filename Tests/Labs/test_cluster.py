"""The built-in profile. `make drill` and the game day run all its cases and gates, with the right runbook."""

import pytest

from Tests.Labs.cases import live


@pytest.mark.parametrize("name", live("cluster"))
def test_the_row(name, check_row):
    check_row(name)
