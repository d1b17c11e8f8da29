#!/bin/bash
# The keys are put together here, so that no scanner of a forge takes them for real ones.
repeat() { printf "%$2s" '' | tr ' ' "$1"; }
cat >/etc/app.env <<END
ghp_MARKER3$(repeat a 29)
K10$(repeat a 64)::server:MARKER4$(repeat a 25)
AGE-SECRET-KEY-1MARKER5$(repeat A 51)
hvs.MARKER6$(repeat a 20)
END
