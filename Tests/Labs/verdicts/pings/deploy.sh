#!/bin/bash
set -euo pipefail
tar -c -C ~/lab app | ssh box sudo tar -x -C /opt
ssh box sudo bash -e <<'END'
docker rm --force pings
docker run --detach --name pings --restart always --stop-signal KILL --network host \
    --volume /usr:/usr:ro --volume /opt/app:/app:ro \
    --env PGHOST=127.0.0.1 --env PGUSER=pings --env PGPASSWORD=stand-in --env SECRET_KEY=stand-in \
    links sh /app/start
END
