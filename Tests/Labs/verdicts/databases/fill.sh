#!/bin/sh
cd /
systemctl enable --now mariadb postgresql
pg_ctlcluster 15 main start || true
sudo -u postgres psql -c 'CREATE TABLE big AS SELECT n, md5(n::text) FROM generate_series(1, 1000000) n'
mariadb <<'SQL'
CREATE DATABASE wiki;
CREATE TABLE wiki.users(id int AUTO_INCREMENT PRIMARY KEY, name text, picture blob, visits int);
INSERT INTO wiki.users VALUES (1, 'two\nlines', x'000aff09', 0), (2, 'a\ttab', NULL, 0);
GRANT SELECT ON wiki.* TO reader@localhost IDENTIFIED BY 'example';
ALTER USER root@localhost IDENTIFIED BY 'example';
SQL
printf '[client]\npassword = example\n' >/root/.my.cnf
mkdir -p /srv/wiki /opt/feeds
sqlite3 /opt/feeds/feeds.db "CREATE TABLE feeds(url); INSERT INTO feeds VALUES ('a'), ('b')"
cd /srv/wiki
touch notes
echo one >one
echo two >"$(printf 'tw\366')"
git init --quiet --initial-branch=main pages
for n in 1 2; do git -C pages -c user.name=test -c user.email=test@example.org commit --quiet --allow-empty -m "$n"; done
