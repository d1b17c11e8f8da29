#!/bin/bash
# wall-trace.sh [--containers] TRACE COMMAND...: runs the command, and records in TRACE every socket that it and its
# children open. A command that starts container machines needs --containers, and root.
# It fails if anything outside the wall opened a socket that speaks IP (`drillctl trace` judges that), or if a secret of
# a checkpoint was among the arguments of any process. If the command itself fails, its exit status is returned.
# The package must be built already; DRILLCTL names the `drillctl` of another build.
set -euo pipefail

die() { printf 'wall-trace: error: %s\n' "$*" >&2; exit 2; }

# With seccomp, strace stops only the calls that it records, so a VM's disk is as fast as without it. But it then forbids
# new privileges, and sudo fails in a container machine.
filter=(--seccomp-bpf)
[ "${1-}" != --containers ] || { filter=(); shift; }
[ $# -ge 2 ] || die "usage: wall-trace.sh TRACE COMMAND..."
trace=$1
shift
command -v strace >/dev/null || die "strace is not installed: make setup"
root=$(cd "$(dirname "$0")/.." && pwd)
drillctl=${DRILLCTL:-$(cd "$root" && swift build --build-system native --show-bin-path)/drillctl}
# Inherited descriptors are closed, because a socket that is already open would not show in the trace.
for descriptor in /proc/self/fd/*; do
    number=${descriptor##*/}
    [ "$number" -le 2 ] || [ "$number" = 255 ] || eval "exec $number>&-"
done

# strace would follow a spare lab, and wait for its end.
export DRILL_SPARE=0
status=0
strace --follow-forks "${filter[@]}" -qq --decode-fds=path --pidns-translation --string-limit=4096 --signal=none \
    --trace=socket,socketpair,connect,bind,io_uring_setup,clone,clone3,fork,vfork,unshare,setns,execve \
    --output="$trace" "$@" || status=$?
"$drillctl" trace "$trace" || { [ "$status" != 0 ] || status=1; }
kept=$("$drillctl" cache list) || { [ "$status" != 0 ] || status=1; }
secrets=0
"$drillctl" secrets "$trace" || secrets=$?
# Status 2 is fine if there is no checkpoint, because then there were no secrets to leak.
if [ "$secrets" = 2 ] && ! grep -Eq '^checkpoint +[0-9a-f]+ +(ready|in use) ' <<<"$kept"; then secrets=0; fi
[ "$secrets" = 0 ] || [ "$status" != 0 ] || status=1
exit "$status"
