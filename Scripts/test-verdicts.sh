#!/bin/bash
# test-verdicts.sh [PYTEST OPTION...]: drills small labs whose cases must not pass, and checks each verdict and its evidence.
# The package must be built already. DRILLCTL names another program to test. `-m slow` runs the tests that CI leaves out.
set -euo pipefail

cd "$(dirname "$0")/.."
DRILLCTL=${DRILLCTL:-$(swift build --build-system native --show-bin-path)/drillctl}
export DRILLCTL
exec Scripts/test-python.sh Tests/verdicts "$@"
