#!/bin/bash
# proxy.sh SQUID NAME: runs the program SQUID, for which NAME is the host's loopback.
# This is the first process outside the sandbox; all others end with it.
#
# squid cannot listen on a Unix socket, and every user of the host can connect to a port on its loopback. So the relay
# begins each connection with a PROXY header of two random addresses, and squid serves no other client.
set -eu
random_address() { echo "$((SRANDOM % 100 + 11)).$((SRANDOM % 256)).$((SRANDOM % 256)).$((SRANDOM % 256))"; }
from=$(random_address) to=$(random_address)
until port=$((20000 + SRANDOM % 10000)); [ -z "$(ss -Htan "sport = :$port")" ]; do :; done

{ cat /etc/hosts || true; printf '\n127.0.0.1 %s\n' "$2"; } >hosts
printf '%s\n' "http_port 127.0.0.1:$port require-proxy-header" "acl relay_from src $from" \
    "acl relay_to localip $to" "acl relay all-of relay_from relay_to" >listener.conf
printf '%s\n' "exec 3<>/dev/tcp/127.0.0.1/$port" "printf 'PROXY TCP4 $from $to 1 1\r\n' >&3" \
    "exec socat STDIO FD:3" >connect.sh

"$1" -N -d0 -f squid.conf &
squid=$!
socat UNIX-LISTEN:/sandbox/downloads.sock,fork,umask=077,backlog=128 'EXEC:bash -e connect.sh,nofork' &
flock /sandbox/downloads.lock true &
wait -n || true

# squid logs a connection when it ends, so it gets some time to close them.
kill -TERM -1
timeout 20 tail --pid="$squid" --sleep-interval=0.1 --follow /dev/null
