#!/bin/bash
# Runs on the node, after node.py has written the project's files to /etc/gitops.
cd /etc/gitops || exit

sh git-ports.sh
while read -r user path branch; do
    id "$user" >/dev/null 2>&1 || useradd --non-unique --uid "$(id -u git)" --home-dir /srv/git --password '*' "$user"
    git init --quiet --bare --initial-branch="$branch" "/srv/git/$path.git"
done <repositories
chown -R git: /srv/git
systemctl restart argocd-{repo-server,application-controller,applicationset-controller}
