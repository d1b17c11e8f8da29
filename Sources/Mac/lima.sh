# shellcheck shell=bash disable=SC2154
# The VM under Lima. Part of session.sh, which says what each function does.

vm_state() {
    local list
    list=$(limactl --log-level error list --format '{{.Name}} {{.Status}}') || die "limactl cannot list its VMs"
    printf '%s\n' "$list" | awk -v name="$vm_name" '$1 == name { print ($2 == "" ? "Unknown" : $2) }'
}

# Lima does not start a VM that asks for nested virtualisation on a Mac without it. It takes an M3 and macOS 15.
can_nest() {
    local chip macos
    chip=$(sysctl -n machdep.cpu.brand_string | sed -n 's/^Apple M\([0-9][0-9]*\).*/\1/p')
    macos=$(sw_vers -productVersion)
    [ "${chip:-0}" -ge 3 ] && [ "${macos%%.*}" -ge 15 ]
}

vm_create() {
    local nested=false
    if can_nest; then nested=true; fi
    limactl create --tty=false --name "$vm_name" --cpus "$vm_cpus" --memory "$vm_memory" --disk "$vm_disk" \
        --set ".nestedVirtualization = $nested | .dns = [\"$vm_dns\"]" "$scripts/lima.yaml"
}

vm_start() { limactl start --tty=false "$vm_name"; }

vm_stop_command="limactl stop $vm_name"

vm_size() {
    limactl --log-level error list --format '{{.CPUs}} {{.Memory}}' "$vm_name" |
        awk -v setting="$1" '{ print (setting == "cpus" ? $1 : $2 / 2 ^ 30) }'
}

vm_resize() { limactl edit --tty=false "--$1" "$2" "$vm_name"; }

vm_run() { limactl shell "$vm_name" "$@"; }

vm_pipe() {
    local in=$1 out=$2
    shift 2
    vm_run "$@" <"$in" >"$out"
}

vm_allow_ssh() {
    local file
    file=$(limactl --log-level error list --format '{{.SSHConfigFile}}' "$vm_name") && vm_ssh=(-F "$file" "lima-$vm_name")
}
