#!/bin/bash
# build.sh [--chosen-profile]: builds the programs and the tests. With that option, a first build also downloads the chosen
# profile's tools and image, while the compiler runs.
set -euo pipefail

cd "$(dirname "$0")/.."
build=(swift build --build-system native)
# Swift may not compile a file again that sees a changed type only through another module, and that file's code then crashes.
if built=$(.build/debug/drillctl --version 2>/dev/null) && ! grep -qF "\"$built\"" Sources/Evidence/PackageVersion.swift; then
    echo "build: removing the build of version $built" >&2
    swift package --build-system native clean
fi
mkdir -p .build
# The marks have the times at which the last build began and ended, so what is edited during a build counts as newer than
# the program (BuildAge.swift). Each build has its own first mark, since another one may be waiting for it.
begun=$(mktemp .build/begun.XXXXXX) fetching=''
trap 'rm -f "$begun"; [ -z "$fetching" ] || kill "$fetching" 2>/dev/null || true' EXIT

profile=Fixtures/${DRILL_PROFILE:-$(cat .drill-profile 2>/dev/null || echo lab)}
if [ "${1-}" = --chosen-profile ] && [ -f "$profile/profile.yml" ] && [ ! -e .build/debug/drillctl ]; then
    "${build[@]}" --product prefetch
    # A shell has its background jobs ignore Ctrl-C.
    env --default-signal=INT .build/debug/prefetch "$PWD/$profile" &
    fetching=$!
fi
"${build[@]}" --build-tests
mv "$begun" .build/debug/begun
touch .build/debug/ended
[ -z "$fetching" ] || wait "$fetching" || true
fetching=''
