# shellcheck shell=bash disable=SC2154
# The VM under multipass, which has no nested virtualisation. Part of session.sh, which says what each function does.

vm_state() {
    local list
    list=$(multipass list --format csv) || die "multipass cannot list its VMs"
    printf '%s\n' "$list" | awk -F , -v name="$vm_name" '$1 == name { print $2 }'
}

# multipass's own `debian` is Debian 13. It mounts the home folder only into the VM that is named `primary`.
vm_create() {
    local architecture=amd64
    [ "$(sysctl -n hw.optional.arm64 2>/dev/null)" != 1 ] || architecture=arm64
    multipass launch --name "$vm_name" --cpus "$vm_cpus" --memory "${vm_memory}G" --disk "${vm_disk}G" --timeout 900 \
        "https://cloud.debian.org/images/cloud/bookworm/latest/debian-12-generic-$architecture.qcow2"
}

vm_start() { multipass start "$vm_name"; }

vm_stop_command="multipass stop $vm_name"

# It prints memory as in `8.0GiB`.
vm_size() { multipass get "local.$vm_name.$1" | sed 's/\.0GiB$//'; }

vm_resize() {
    local unit=''
    [ "$1" = cpus ] || unit=G
    multipass set "local.$vm_name.$1=$2$unit"
}

vm_run() { multipass exec --no-map-working-directory "$vm_name" -- "$@"; }

# Files go by `transfer`, because `exec` has been reported to hang on large input and output.
vm_pipe() {
    local in=$1 out=$2 pipe=.drill-pipe-${scratch##*.} status=0
    shift 2
    if [ "$in" != /dev/null ]; then
        multipass transfer "$in" "$vm_name:$pipe.in" || return
        in=$pipe.in
    fi
    vm_run sh -c 'exec <"$1" >"$2.out" && rm -f "$2.in" && shift 2 && exec "$@"' sh "$in" "$pipe" "$@" </dev/null >&2 &&
        multipass transfer "$vm_name:$pipe.out" "$out" || status=$?
    vm_run rm -f "$pipe.out" </dev/null >&2 || true
    return $status
}

# Only root can read multipass's own ssh key, so the VM is given the public half of another one.
vm_allow_ssh() {
    local address user host_key
    address=$(multipass list --format csv | awk -F , -v name="$vm_name" '$1 == name { print $3 }') || return
    [ -f "$caches/multipass.key" ] || ssh-keygen -q -t ed25519 -N '' -C '' -f "$caches/multipass.key" || return
    ask admit "$caches/multipass.key.pub" "$scratch/reply"
    read -r user host_key <"$scratch/reply" || return
    echo "$address $host_key" >"$caches/multipass.hosts"
    vm_ssh=(-F /dev/null -i multipass.key -o IdentitiesOnly=yes -o UserKnownHostsFile=multipass.hosts -l "$user" "$address")
}
