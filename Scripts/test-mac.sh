#!/bin/bash
# test-mac.sh [PYTEST OPTION...]: runs the Mac's scripts against stand-ins for Lima, multipass and macOS's own programs.
# MAC_TOOLS=FOLDER puts other builds of bash, tar, awk or make first on the PATH of the simulated Mac.
# --installed=PREFIX adds the tests with the real drillctl of that prefix. They need root, and build small labs.
set -euo pipefail

cd "$(dirname "$0")/.."
for program in bwrap git shasum ip ssh socat; do
    PATH=$PATH:/usr/sbin command -v "$program" >/dev/null || { echo "test-mac: error: $program is missing: run make setup" >&2; exit 1; }
done
exec Scripts/test-python.sh Tests/mac "$@"
