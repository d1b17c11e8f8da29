#!/bin/bash
# test.sh [OPTION...]: runs the built Swift tests; prints progress, failures in full, and the closing line.
# Everything else goes to .build/test.log. Options, such as --filter Gate, are passed on to `swift test`.
# With SLOW=1, it also runs the slow tests.
set -uo pipefail

cd "$(dirname "$0")/.." || exit 2
log=.build/test.log events=.build/events.jsonl
scratch=$(mktemp -d) || exit 2
trap 'rm -rf "$scratch"' EXIT
mkdir -p .build && mkfifo "$scratch/events" || exit 2

# Hundreds of tests that start at once on two cores slow each other down until their programs miss their deadlines.
export SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH=${SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH:-$((4 * $(getconf _NPROCESSORS_ONLN)))}

echo "test: the full output goes to $log"
# `swift test` holds its output back when that is no terminal, so progress comes from its stream of events.
Scripts/dev/test-output.py progress "$events" <"$scratch/events" &
progress=$!
# Held open here, so that the reader also sees an end if `swift test` fails before it opens the stream.
exec 3>"$scratch/events"
DRILLS_ONLY=0 swift test --build-system native --skip-build --disable-xctest --skip '^Drills\.' \
    --event-stream-output-path "$scratch/events" --event-stream-version 0 "$@" >"$log" 2>&1 3>&-
status=$?
exec 3>&-
wait "$progress" || status=1

Scripts/dev/test-output.py summary "$log" || status=1
exit "$status"
