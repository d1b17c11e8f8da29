"""Which words of a Secret may be passwords."""

import base64
import json
import subprocess
import sys

import pytest

from Tests.Python.readers.conftest import READERS

COUNT = "import sys, secret_words; print(len(secret_words.of_value(sys.argv[1], {'shop-db'})['plain']))"


@pytest.mark.parametrize(
    ("value", "count"),
    [
        ("correct-horse", 1),
        ("horse in a box\n", 1),
        ("x7Kq92LmPa", 1),
        ("eHh4eHh4eHg=", 1),
        ("postgresql://shop:correct-horse@shop-primary.db.svc/shop?sslmode=disable", 1),
        (json.dumps({"mode": "read-write", "pass": "correct-horse"}), 1),
        ("session_store: redis-cluster\napi_token: correct-horse\n", 1),
        ("shop-db.db.svc", 0),
        ("log_level=very-quiet", 0),
    ],
)
def test_plain_words_count_where_a_password_would_be(value, count):
    command = [sys.executable, "-Bc", COUNT, base64.b64encode(value.encode())]
    assert int(subprocess.check_output(command, cwd=READERS)) == count
