#!/bin/bash
# test-guard.sh [PYTEST OPTION...]: runs the guard's tests with Debian's ansible-core and with the pinned one from PyPI.
set -euo pipefail

cd "$(dirname "$0")/.."
for program in /usr/bin/ansible-playbook bwrap ssh git; do
    command -v "$program" >/dev/null || { echo "test-guard: error: $program is missing: run make setup" >&2; exit 1; }
done
venv=$(bash Scripts/python-venv.sh tests Tests/requirements.txt)

version() { "$1" -c 'from ansible.release import __version__; print(__version__)'; }
echo "test-guard: ansible-core $(version /usr/bin/python3) (debian) and $(version "$venv/bin/python") (pypi)"
exec Scripts/test-python.sh Tests/guard --ansible=debian=/usr/bin --ansible="pypi=$venv/bin" "$@"
