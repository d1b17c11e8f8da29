#!/bin/sh
# Starts Gitea with a copy of app.ini, because it needs the database's password there.
set -eu
busybox mkdir -p "$GITEA_CUSTOM/conf"
password=$(cat /secrets/gitea-database-password)
# Without these two, Gitea would write new ones into the file at each start, and no two copies would be alike.
derived() { echo "$1 $password" | sha256sum | busybox cut -c -43; }
printf '%s\n' "$(cat /compose/app.ini)" "PASSWD = $password" '[security]' "INTERNAL_TOKEN = $(derived token)" \
    '[oauth2]' "JWT_SECRET = $(derived jwt)" >"$GITEA_CUSTOM/conf/app.ini"
exec gitea web
