#!/bin/bash
# resolver.sh CONFIGURATION: runs dnsmasq inside a sandbox. Of its log of all questions, this keeps only the names that
# have no answer, as `unknown NAME`, and not so many of them that a machine could fill the host's disk.
set -euo pipefail

declare -A last
count=0
setpriv --bounding-set=-all,+net_bind_service --inh-caps=-all dnsmasq --conf-file=- <<<"$1" 2>&1 |
    while read -r line; do
        if [[ $line =~ \ config\ ([[:alnum:]_.-]+)\ is\ NXDOMAIN$ ]]; then
            name=${BASH_REMATCH[1],,}
            [ "$count" -lt 10000 ] && [ $((SECONDS - ${last[$name]:--9})) -ge 5 ] || continue
            last[$name]=$SECONDS count=$((count + 1))
            echo "unknown $name"
        elif [[ $line == dnsmasq:* || $line == *': started, '* || $line != dnsmasq* ]]; then
            echo "$line"
        fi
    done
