#!/bin/bash
# test-python.sh [PYTEST OPTION...]: runs the quick Python tests, which pyproject.toml lists, or the tests that you name.
set -euo pipefail

cd "$(dirname "$0")/.."
venv=$(bash Scripts/python-venv.sh tests Tests/requirements.txt)
exec "$venv/bin/python" -B -m pytest "$@"
