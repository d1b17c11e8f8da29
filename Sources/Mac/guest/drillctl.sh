#!/bin/bash
# drillctl.sh checkout|installed [ARGUMENT...]: runs drillctl, after building it if its sources have changed.
# `checkout` is for the copy of this package itself. `installed` is for another repository, and installs the copy that
# the Mac keeps in ../source.
set -euo pipefail

state=$(cd "$(dirname "$0")/.." && pwd)
if [ "$1" = checkout ]; then
    source=$DRILL_VM_PROJECT
    drillctl=$source/.build/debug/drillctl
    stamp=$source/.build/built-for-mac
    inputs=(Package.swift Sources Drills)
    goals=(build)
else
    source=$state/source
    drillctl=$state/installed/bin/drillctl
    stamp=$state/installed/built-for-mac
    inputs=(Package.swift Sources Drills Makefile Scripts Fixtures Ansible)
    goals=(install "PREFIX=$state/installed")
fi
shift

digest=$(cd "$source" && find "${inputs[@]}" -name __pycache__ -prune -o -type f -print0 | sort -z | xargs -0 sha256sum | sha256sum)
built=$(cat "$stamp" 2>/dev/null || true)
# A build waits for running drills, and these commands are how one looks into them or ends them.
case ${1-} in down | list | reap | release | shell | ssh) built=$digest ;; esac
if [ ! -x "$drillctl" ] || [ "$built" != "$digest" ]; then
    echo "vm: building drillctl" >&2
    # The VM serves nothing else, so it gets all that any lab on containers needs.
    {
        make --no-print-directory -C "$source" "${goals[@]}" &&
            "$source/Scripts/setup.sh" --installed --provider=containers --downloads
    } </dev/null >&2 || exit 2
    echo "$digest" >"$stamp"
fi
# It suggests commands under the name by which it was called, and its path here means nothing on the Mac.
PATH=${drillctl%/*}:$PATH
exec drillctl "$@"
