#!/bin/bash
set -euo pipefail
ssh box sudo bash -e <<'END'
docker rm --force pings
docker run --detach --name pings --restart always --stop-signal KILL --network host \
    $(for folder in /usr /bin /lib /lib64; do [ ! -e $folder ] || echo --volume $folder:$folder:ro; done) \
    --env PGHOST=127.0.0.1 --env PGUSER=pings --env PGPASSWORD=stand-in --env SECRET_KEY=stand-in \
    registry.acme.test/pings sh /app/start
END
