#!/bin/bash
# instances.sh NAME...: runs an idle process for each engine and replica, with the arguments by which Longhorn's are known.
set -euo pipefail

for name in "$@"; do
    [[ $name = *-e-* ]] && arguments="--engine-instance-name $name controller" || arguments="replica --replica-instance-name $name"
    cat >"/etc/systemd/system/$name.service" <<END
[Service]
ExecStart=/usr/bin/python3 -c 'import signal; signal.pause()' $arguments

[Install]
WantedBy=multi-user.target
END
    systemctl enable --now "$name.service"
done
