#!/bin/bash
# api-check.sh [RELEASE...]: fails if a public declaration of a release is gone or has changed; by default, of any release.
# api-allowed/RELEASE.txt lists what has moved to another module or has a new name since then. A program still reaches it by
# its old name and import, which the comparison cannot see. Tests/ReleasedDrills uses what has moved through `import DrillKit`.
set -euo pipefail

cd "$(dirname "$0")/.."
[ $# -gt 0 ] || set -- f6080b7 d273c50 a29ae56
# A user's package can import the library's two targets, and all that they depend on.
modules=(DrillTesting DrillKit DrillRunner HostDoctor DrillComponents DrillEngine DrillManifest Operator QEMUProvider
    ContainerProvider Machines Boundary Evidence Surveys Ledger Runbooks StrictYAML Basics)
status=0
for release in "$@"; do
    echo "api-check: comparing with $release" >&2
    allowed=Scripts/api-allowed/$release.txt
    [ -f "$allowed" ] || allowed=/dev/null
    # The comparison needs only the modules' interfaces. They are built in a folder of their own, and without any code.
    swift package --build-system native --scratch-path .build/api --experimental-prepare-for-indexing \
        diagnose-api-breaking-changes "$release" --breakage-allowlist-path "$allowed" \
        "${modules[@]/#/--targets=}" || status=1
done
exit $status
