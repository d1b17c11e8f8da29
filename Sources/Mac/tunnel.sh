# shellcheck shell=bash disable=SC2154
# One ssh connection to the VM, for ports and for saves. Part of session.sh.
# Commands share it, since two of them may need the same port. It ends a few seconds after the last of them.

# tunnel [SSH OPTION...] [-- COMMAND]: runs ssh on that connection, and opens it if needed.
tunnel() (
    # The path of a socket may have only 104 bytes, so it is given without its folder.
    cd "$caches" && exec ssh -S "$DRILL_VM.socket" -o ControlMaster=auto -o ControlPersist=5 -o ServerAliveInterval=15 \
        -o BatchMode=yes -o LogLevel=error -a -x -T "${vm_ssh[@]}" "$@"
)

# Keeps the connection open for as long as this process lives. The caller holds the lock.
hold_tunnel() {
    [ -z "$holds_tunnel" ] || return 0
    vm_allow_ssh || die "$DRILL_VM cannot tell how ssh reaches the VM $vm_name"
    tunnel -- true </dev/null >/dev/null 2>"$scratch/ssh.log" ||
        die "ssh cannot reach the VM $vm_name: $(tail -n 1 "$scratch/ssh.log")"
    exec 8> >(exec >/dev/null 2>&1 && tunnel -- cat)
    holds_tunnel=yes
}

# tunnel_port forward|cancel -L|-R PORT: joins or parts this port of the two loopbacks. With -L the Mac listens.
tunnel_port() {
    case $3 in '' | *[!0-9]*) die "the VM sent '$3', which is not a port" ;; esac
    tunnel -O "$1" "$2" "127.0.0.1:$3:127.0.0.1:$3" </dev/null >/dev/null 2>&1
}

# Makes `host.internal` in a manifest mean the Mac, for the listed ports only.
offer_mirrors() {
    local port
    for port in $(printf '%s\n' "${mirror_ports[@]}" | sort -u); do
        hold_tunnel
        tunnel_port forward -R "$port" ||
            say "warning: the lab cannot download from port $port of this Mac: use a port above 1023 that is free in the VM"
    done
}
