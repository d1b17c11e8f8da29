#!/bin/bash
# test-gitops.sh [PYTEST OPTION...]: runs `init`, `watch` and `forward` on the repositories in Tests/gitops/lab, in a network of
# its own with a registry and a stand-in for production. It needs root, and the built package. DRILLCTL names another program.
# `-m ''` also runs the tests that CI leaves out.
set -euo pipefail

cd "$(dirname "$0")/.."
DRILLCTL=${DRILLCTL:-$(swift build --build-system native --show-bin-path)/drillctl}
export DRILLCTL
exec Scripts/test-python.sh Tests/gitops "$@"
