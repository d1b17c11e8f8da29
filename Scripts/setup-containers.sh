#!/bin/bash
# setup-containers.sh [--check] [--only-ids]: gives this user what container machines need: subordinate ids, a cgroup of
# his own with the host's controllers, and enough inotify instances. It says what it changes, and prints nothing if
# nothing is missing. Changes take root or sudo. Machines work without controllers, so their lack is never an error.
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
controllers=(cpu cpuset memory pids)
purpose="k3s and memory limits need the cgroup controllers ${controllers[*]}"
# A cgroup with processes cannot pass controllers on, so they wait in a child. ControlGroup.leaf has this name too.
leaf_name=drills-processes
commands=() is_required=''

# needs WHAT COMMAND...: notes the shell commands with which root provides something.
needs() {
    say "the lab's machines need $1"
    shift
    commands+=("$@") is_required=yes
}

# has_controllers CGROUP
has_controllers() {
    for controller in "${controllers[@]}"; do grep -qsw "$controller" "$1/cgroup.controllers" || return; done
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
    if [ "$uid" = 0 ]; then
        [ -w "$own/cgroup.procs" ] || die "$own is read-only: run on the host, or in a container that may make cgroups"
    elif own_systemd_answers; then
        # The user's own systemd hands a cgroup to each run that asks for one.
        want_delegation
    elif [ ! -w "$own" ] || [ ! -w "$own/cgroup.procs" ]; then
        needs "a cgroup of $user's; this shell is moved there, and another login needs that again"
        make_cgroup
    elif has_controllers "$hierarchy" && [ "${own##*/}" != "$leaf_name" ]; then
        say "$purpose; this shell is moved to a cgroup that has them"
        make_cgroup
    fi
}

make_cgroup() {
    local cgroup=$hierarchy/recovery-drills-$uid
    local leaf=$cgroup/$leaf_name
    commands+=("mkdir -p $leaf"
        "chown $uid $cgroup $cgroup/cgroup.procs $cgroup/cgroup.subtree_control $leaf $leaf/cgroup.procs")
    # The top of a container's hierarchy refuses this while it has processes.
    ! has_controllers "$hierarchy" || commands+=("echo ${controllers[*]/#/+} >$hierarchy/cgroup.subtree_control || true")
    # A caller that has ended by the time that root runs this is no error.
    for pid in $(own_callers); do commands+=("[ ! -d /proc/$pid ] || echo $pid >$leaf/cgroup.procs"); done
}

want_delegation() {
    local unit=user@$uid.service
    local drop_in=/etc/systemd/system/$unit.d/60-recovery-drills.conf
    if has_controllers "$hierarchy" && ! has_controllers "$hierarchy/user.slice/user-$uid.slice/$unit"; then
        say "$purpose"
        # The user's systemd looks for its controllers only when it starts, and that signal starts it again in place.
        commands+=("mkdir -p ${drop_in%/*}" "printf '[Service]\\nDelegate=${controllers[*]}\\n' >$drop_in"
            "systemctl daemon-reload" "systemctl kill --kill-who=main --signal=SIGRTMIN+25 $unit")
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
    [ -z "$is_required" ] || exit 1
fi
