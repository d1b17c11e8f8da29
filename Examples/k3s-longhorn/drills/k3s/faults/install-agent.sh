#!/bin/bash
# Installs k3s on pi2 with the usual play. The installer would wait forever for an agent that the server refuses.
set -euo pipefail

ansible-playbook --limit pi2 --extra-vars '{"k3s_start": false}' drills/k3s-longhorn/plays/k3s.yml
ssh pi2 sudo systemctl start --no-block k3s-agent
