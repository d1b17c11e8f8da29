#!/bin/bash
# drill.sh: runs the drills that FILTER, CASES and STALE choose, by `swift test`; without them it runs all.
# TRACE=FILE records the sockets of everything that runs, and judges them (wall-trace.sh).
# The package must be built already. The tests print the verdicts, search for secrets and give the exit status.
set -euo pipefail

[ $# = 0 ] || { echo 'drill: error: takes no arguments; set FILTER, CASES, STALE or TRACE: see make help' >&2; exit 1; }
cd "$(dirname "$0")/.."
built=$(swift build --build-system native --show-bin-path)
drillctl=$built/drillctl
# `make first-drill` names one drill, and has not compiled drillctl.
chosen=${FILTER:-}
if [ -e "$drillctl" ]; then
    # `swift test list` prints the same, but compiles all manifests again whenever a variable has changed.
    tests=${FILTER:+$("$built/recovery-drillsPackageTests.xctest" --testing-library swift-testing --list-tests)}
    chosen=$("$drillctl" explain --chosen-by-make <<<"$tests")
    [ -n "$chosen" ] || { echo 'no drill is stale, so none is run'; exit 0; }
    # The checkpoint is built before the drills, so that the machines of a build that fails are kept.
    checkpoint=$("$drillctl" checkpoint)
fi
export DRILL_OTHERS=$chosen

# If its output is no terminal, `swift test` holds back what a test prints until the test ends, and loses it when it is
# killed. So the drills' progress takes a way around it.
if [ ! -t 1 ]; then
    exec 9> >(trap '' INT; exec cat >&2)
    export DRILL_PROGRESS=/proc/$$/fd/9
fi
tracer=()
if [ -n "${TRACE:-}" ]; then
    tracer=(Scripts/wall-trace.sh)
    ! grep -qE '^provider +containers' <<<"$checkpoint" || tracer+=(--containers)
    tracer+=("$TRACE")
fi
# If this script ends by anything but Ctrl-C, `setpriv` interrupts the drills, which would otherwise go on. With TRACE,
# their parent is strace, which does go on.
"${tracer[@]}" setpriv --pdeathsig INT -- swift test --quiet --build-system native --skip-build --disable-xctest \
    --filter "^Drills\\.(Longhorn/)?(${DRILL_OTHERS//;/|}|OtherDrills)/" 9>&-
