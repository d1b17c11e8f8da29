#!/bin/bash
# setup-containers.sh [--check] [--only-ids]: gives this user what container machines need: subordinate ids, a cgroup of
# his own, and enough inotify instances. It says what it changes, and prints nothing if nothing is missing. Changes take
# root or sudo.
# --check changes nothing, prints the commands for root, and exits 1 if something is missing.
# --only-ids stops after the ids, which building any image needs.
set -euo pipefail

say() { printf 'setup: %s\n' "$*" >&2; }
die() { printf 'setup: error: %s\n' "$*" >&2; exit 1; }

check='' only_ids=''
for option in "$@"; do
    case $option in
        --check) check=yes ;;
        --only-ids) only_ids=yes ;;
        *) die "usage: setup-containers.sh [--check] [--only-ids]" ;;
    esac
done
[ "$(uname -s)" = Linux ] || exit 0

uid=$(id -u) user=$(id -un)
ids=65536
commands=()

# needs WHAT COMMAND...: notes the shell commands with which root provides something.
needs() {
    say "the lab's machines need $1"
    shift
    commands+=("$@")
}

has_ids() {
    awk -F: -v user="$user" -v uid="$uid" -v ids="$ids" \
        '($1 == user || $1 == uid) && $3 >= ids { found = 1 } END { exit !found }' "$1" 2>/dev/null
}

# This script, and its callers as far as they are this user's: later commands inherit their cgroup from the shell.
own_callers() {
    local pid=$$
    while [ "$pid" -gt 1 ] && [ "$(stat -c %u "/proc/$pid")" = "$uid" ]; do
        echo "$pid"
        pid=$(awk '$1 == "PPid:" { print $2 }' "/proc/$pid/status")
    done
}

# The bus starts with its first client, and systemd joins it a moment later. A call waits for that; `busctl status` fails.
own_systemd_answers() {
    XDG_RUNTIME_DIR=/run/user/$uid busctl --user call org.freedesktop.systemd1 /org/freedesktop/systemd1 \
        org.freedesktop.DBus.Peer Ping >/dev/null 2>&1
}

want_ids() {
    command -v newuidmap >/dev/null || needs newuidmap "apt-get install --yes uidmap"
    for kind in uid gid; do
        has_ids "/etc/sub$kind" && continue
        # Users who share a range own each other's files, so the new one begins after all others.
        first=$({ cat /etc/subuid /etc/subgid 2>/dev/null || true; } |
            awk -F: -v last=100000 '$2 + $3 > last { last = $2 + $3 } END { printf "%.0f", last }')
        needs "subordinate ${kind}s for $user" \
            "touch /etc/sub$kind" "usermod --add-sub${kind}s $first-$((first + ids - 1)) $(printf %q "$user")"
    done
}

want_cgroup() {
    hierarchy=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET) ||
        die "this host has no cgroup2 file system: boot it with systemd.unified_cgroup_hierarchy=1"
    own=$hierarchy$(sed -n 's/^0:://p' /proc/self/cgroup)
    if [ -w "$own" ] && [ -w "$own/cgroup.procs" ]; then
        :
    elif [ "$uid" = 0 ]; then
        die "$own is read-only: run on the host, or in a container that may make cgroups"
    elif own_systemd_answers; then
        # The user's own systemd hands a cgroup to each run that asks for one.
        :
    else
        cgroup=$hierarchy/recovery-drills-$uid
        needs "a cgroup of $user's; this shell is moved there, and another login needs that again" \
            "mkdir -p $cgroup" "chown $uid $cgroup $cgroup/cgroup.procs"
        # A caller that has ended by the time that root runs this is no error.
        for pid in $(own_callers); do commands+=("[ ! -d /proc/$pid ] || echo $pid >$cgroup/cgroup.procs"); done
    fi
}

want_inotify() {
    if [ "$(cat /proc/sys/fs/inotify/max_user_instances)" -lt 512 ]; then
        needs "512 inotify instances" "mkdir -p /etc/sysctl.d" \
            "echo fs.inotify.max_user_instances=512 >/etc/sysctl.d/60-recovery-drills-inotify.conf" \
            "echo 512 >/proc/sys/fs/inotify/max_user_instances"
    fi
}

[ "$uid" = 0 ] || want_ids
if [ -z "$only_ids" ]; then
    want_cgroup
    want_inotify
fi

[ ${#commands[@]} != 0 ] || exit 0
as_root=()
[ "$uid" = 0 ] || as_root=(sudo)
script=$(printf '%s\n' "${commands[@]}")
if [ -n "$check" ] || ! "${as_root[@]}" sh -ec "$script"; then
    say "have root run this:"
    printf '    %s\n' "${commands[@]}" >&2
    exit 1
fi
