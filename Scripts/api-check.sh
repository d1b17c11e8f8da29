#!/bin/bash
# api-check.sh [RELEASE...]: fails if a public declaration of a release is gone or has changed; by default, of any release.
# api-moved.txt lists what has moved to another module since the first release and is still reached by its old name and
# import, which the comparison cannot see. Tests/ReleasedDrills uses the public ones through `import DrillKit`.
set -euo pipefail

cd "$(dirname "$0")/.."
first=f6080b7
[ $# -gt 0 ] || set -- "$first" d273c50
status=0
for release in "$@"; do
    echo "api-check: comparing with $release" >&2
    # Later releases have these names in their new modules, where they must stay.
    moved=()
    [ "$release" != "$first" ] || moved=(--breakage-allowlist-path Scripts/api-moved.txt)
    swift package diagnose-api-breaking-changes "$release" "${moved[@]}" || status=1
done
exit $status
