#!/bin/bash
set -euo pipefail
ssh box sudo install -D -m 644 /dev/stdin /etc/gallery/compose.yml <~/lab/compose.yml
ssh box sudo docker-compose --file /etc/gallery/compose.yml up --detach --remove-orphans
