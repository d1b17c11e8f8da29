#!/bin/bash
# version-check.sh: fails if the committed Sources differ from the newest release's, and the version is not higher.
# A user's verdicts are bound to the version, so his gate would go on accepting verdicts that the new code fails.
# Each line of releases.txt has a release's commit, its version, and git's id of its Sources. So no history is needed.
set -euo pipefail

cd "$(dirname "$0")/../.."
read -r commit released sources < <(tail -n 1 Scripts/releases.txt)
file=Sources/Formats/Evidence/PackageVersion.swift
version=$(sed -n 's/.* let number = "\(.*\)"/\1/p' "$file")

if [ "$(git rev-parse HEAD:Sources)" != "$sources" ] && printf '%s\n' "$version" "$released" | sort --version-sort --check=quiet; then
    echo "version-check: error: Sources has changed since release $released ($commit), but the version is $version; raise it in $file" >&2
    exit 1
fi
