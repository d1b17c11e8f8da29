"""`make recordings` runs these. Their file's name keeps them out of `make test-all`."""

import pytest

from Tests.Labs.cases import ROWS

RENEWED = [name for name, row in ROWS.items() if row["lab"] != "longhorn" and {"drill", "change"} & row.keys()]


@pytest.mark.parametrize("name", RENEWED)
def test_the_row(name, check_row):
    check_row(name)
