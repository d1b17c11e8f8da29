# shellcheck shell=bash disable=SC2154
# Brings the ports and files of `drillctl forward` from the VM to the Mac. Part of session.sh.

# Prints the ports on which something listens, so that `forward` chooses others.
busy_ports() { netstat -an -p tcp | awk '$NF == "LISTEN" { sub(/.*\./, "", $4); print $4 }'; }

# Copies the output of `forward`. What a line names works on the Mac by the time that the line is printed.
relay_forward() {
    local line path copy failed=''
    local port='^ +127\.0\.0\.1:([0-9]+) +-> ' file='(--cacert |KUBECONFIG=)(/[^ ]+)'
    while IFS= read -r line; do
        [ -z "$failed" ] || continue
        if [[ $line =~ $port ]]; then
            open_port "${BASH_REMATCH[1]}" ||
                failed="port ${BASH_REMATCH[1]} of 127.0.0.1 cannot be opened: name another, as in 18443:HOST:PORT"
        elif [[ $line =~ $file ]]; then
            path=${BASH_REMATCH[2]}
            copy=$scratch/lab/${path##*/}
            (umask 077 && mkdir -p "$scratch/lab" && vm_pipe /dev/null "$copy" cat "$path" && chmod 600 "$copy") ||
                failed="cannot copy $path from the VM"
            line=${line%%"$path"*}$(printf %q "$copy")${line#*"$path"}
        elif [[ $line == '  chromium '* ]]; then
            line="  open -na 'Google Chrome' --args ${line#*chromium }"
        fi
        if [ -z "$failed" ]; then printf '%s\n' "$line"; else interrupt_job; fi
    done
    [ -z "$failed" ] || die "$failed"
}

open_port() { tunnel_port forward -L "$1" && echo "$1" >>"$scratch/open-ports"; }

close_ports() {
    local port
    [ -f "$scratch/open-ports" ] || return 0
    while read -r port; do tunnel_port cancel -L "$port" || true; done <"$scratch/open-ports"
    rm "$scratch/open-ports"
}
