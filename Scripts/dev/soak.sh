#!/bin/bash
# soak.sh runs N | kills N: shows whether the drills are reliable, by running them again and again.
#   runs N    runs drill.sh N times; every case must pass each time. Says at the end which did not, and why.
#   kills N   starts them N times and kills the test process (SIGKILL) at a random moment. After the cleanup with which
#             every run begins, no process, folder or mount may be left, and the cache must be undamaged.
# The package must be built already. SEED repeats the random moments of an earlier soak.
set -euo pipefail

say() { printf 'soak: %s\n' "$*" >&2; }
die() { say "error: $*"; exit 1; }

cd "$(dirname "$0")/../.."
# Each run gets new labs, and leaves none.
export DRILL_SPARE=0
what=${1-} times=${2-}
case "$what:$times" in runs:[1-9]* | kills:[1-9]*) ;; *) die "usage: soak.sh runs N | kills N" ;; esac
filter='^Drills\.'${FILTER:+".*($FILTER)"}
drillctl=$(swift build --build-system native --show-bin-path)/drillctl
"$drillctl" explain --cases "${CASES-}" >/dev/null
scratch=$(mktemp -d "${TMPDIR:-/tmp}/soak.XXXXXX")
running='' runs=''

# Tells how each case did in the runs so far, and why it did not pass. A soak takes hours, so one that is stopped tells too.
sum_up() {
    local note names=()
    for note in "$scratch"/*.run; do
        [ ! -s "$note" ] || names+=("$(<"$note")")
        rm -f "$note"
    done
    [ ${#names[@]} = 0 ] || { echo; "$drillctl" history "${names[@]}"; }
}

end() {
    if [ -n "$running" ]; then kill -INT -- "-$running" 2>/dev/null || true; wait "$running" 2>/dev/null || true; fi
    sum_up || true
    if [ -n "$runs" ]; then "$drillctl" reap >/dev/null 2>&1 || true; rm -rf "$runs"; fi
    rm -rf "$scratch"
}
trap end EXIT
trap 'exit 130' INT TERM
"$drillctl" checkpoint

# Starts a command in a process group of its own, so that a signal reaches all of it and nothing else.
start() {
    set -m
    "$@" </dev/null &
    running=$!
    set +m
}

soak_runs() {
    local n bad=0
    for n in $(seq "$times"); do
        say "run $n of $times begins after $((SECONDS / 60)) min; $bad did not pass so far"
        export DRILL_RUN_NOTE=$scratch/$n.run
        start Scripts/drill.sh
        wait "$running" || bad=$((bad + 1))
        running=
        [ -s "$DRILL_RUN_NOTE" ] || die "run $n drilled nothing; see the error above"
    done
    sum_up
    [ "$bad" = 0 ] || die "$bad of $times runs did not pass"
    say "every case passed in each of $times runs"
}

# The test process below `swift test`, which puts it into a group of its own.
test_process() {
    local child
    for child in $(pgrep -P "$1"); do
        case $(tr '\0' ' ' <"/proc/$child/cmdline" 2>/dev/null || true) in
            *PackageTests.xctest*) printf '%s\n' "$child"; return ;;
        esac
        test_process "$child"
    done
}

# The processes in this soak's sandboxes. Only these have a folder of a sandbox among their mounts.
sandboxed() {
    grep -lsE "/${DRILL_RUNS##*/}/s-[0-9a-f]{4}[/ ]" /proc/[0-9]*/mountinfo | cut -d/ -f3 | xargs || true
}
mounts() { grep -c . /proc/self/mountinfo; }

soak_kills() {
    local n wait victim stood most=0 left folders before_mounts bad=0
    RANDOM=${SEED:=$(($(date +%s) % 32768))}
    # The soak's sandboxes get a folder of their own, so that whatever is left in it comes from the soak.
    export DRILL_RUNS=/var/tmp/soak-$$
    mkdir -m 700 "$DRILL_RUNS"
    runs=$DRILL_RUNS
    say "SEED=$SEED"
    for n in $(seq "$times"); do
        before_mounts=$(mounts)
        wait=$((2 + RANDOM % 58))
        start swift test --build-system native --skip-build --disable-xctest --filter "$filter" >/dev/null 2>&1
        sleep "$wait"
        # The test process comes some seconds after `swift test`.
        until victim=$(test_process "$running" | head -1); [ -n "$victim" ] || ! kill -0 "$running" 2>/dev/null; do sleep 0.2; done
        [ -n "$victim" ] || { say "kill $n of $times: it had ended before second $wait"; wait "$running" || true; running=; continue; }
        stood=$(sandboxed | wc -w)
        [ "$stood" -le "$most" ] || most=$stood
        kill -KILL "$victim" 2>/dev/null || true
        wait "$running" 2>/dev/null || true
        running=
        # Every run begins with this cleanup, so only what it leaves behind counts.
        "$drillctl" reap >"$scratch/reap" 2>&1 || true
        left=$(sandboxed)
        folders=$(cd "$DRILL_RUNS" && find . -name 's-*' -printf '%f ')
        if [ -n "$left$folders" ] || [ "$(mounts)" != "$before_mounts" ]; then
            bad=$((bad + 1))
            say "kill $n of $times at $wait s: LEFT: processes ${left:-none}, files ${folders:-none}, $(mounts) mounts where $before_mounts were"
        else
            say "kill $n of $times at $wait s, $stood processes stood: nothing left"
        fi
    done
    rm -rf "$DRILL_RUNS"
    runs=
    "$drillctl" cache verify --deep >"$scratch/verify" 2>&1 || { cat "$scratch/verify" >&2; die "the cache is damaged"; }
    say "the cache is intact"
    [ "$most" -gt 0 ] || die "no kill hit a running lab, so this test proves nothing"
    [ "$bad" = 0 ] || die "$bad of $times kills left something behind"
    say "$times of $times kills left nothing behind"
}

"soak_$what"
