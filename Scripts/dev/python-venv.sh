#!/bin/bash
# python-venv.sh NAME REQUIREMENTS: prints the folder of a virtual environment with the pinned packages of the file
# REQUIREMENTS. It is made in the project's cache on first use, and again when the file or Python changes.
set -euo pipefail

die() { printf 'python-venv: error: %s\n' "$*" >&2; exit 1; }

[ $# = 2 ] || die "usage: python-venv.sh NAME REQUIREMENTS"
cache=${DRILL_CACHE:-${HOME:?is not set, so there is no place for the cache: set DRILL_CACHE}/.cache/recovery-drills}
case $cache in /*) ;; *) die "DRILL_CACHE=$cache is a relative path: set it to an absolute path" ;; esac
digest=$({ python3 -VV && cat "$2"; } | sha256sum)
venv=$cache/tools/$1-${digest:0:12}

# The harness refuses a cache that others can reach.
(umask 077 && mkdir -p "$cache") && mkdir -p "$cache/tools" || die "$cache cannot be made: set DRILL_CACHE to a folder of your own"
exec 9>"$cache/tools/$1.lock"
flock 9
if [ ! -e "$venv/complete" ]; then
    printf 'python-venv: installing the packages of %s into %s\n' "$2" "$venv" >&2
    python3 -m venv --clear "$venv" >&2 || die "python3 cannot make a virtual environment: apt-get install python3-venv"
    "$venv/bin/pip" install --quiet --disable-pip-version-check --no-deps --only-binary=:all: --requirement "$2" >&2 ||
        die "pip could not install the packages of $2; its last lines above say why"
    touch "$venv/complete"
fi
printf '%s\n' "$venv"
