#!/bin/bash
# test-longhorn-runbook.sh [PYTEST OPTION...]: follows the runbook of Examples/k3s-longhorn as far as that needs no Longhorn.
set -euo pipefail

cd "$(dirname "$0")/.."
venv=$(bash Scripts/python-venv.sh guard-tests Tests/guard/requirements.txt)
exec "$venv/bin/python" -B -m pytest --quiet --tb=short -p no:cacheprovider Tests/longhorn/runbook "$@"
