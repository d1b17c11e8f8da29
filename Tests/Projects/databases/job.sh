#!/bin/sh
systemctl enable --now mariadb
mariadb -e 'CREATE DATABASE IF NOT EXISTS wiki'
mariadb wiki -e 'CREATE TABLE IF NOT EXISTS pages AS SELECT seq FROM seq_1_to_50; CREATE TABLE IF NOT EXISTS users AS SELECT 1'
echo '0 3 * * * root mariadb-dump wiki >/var/backups/wiki.sql' >/etc/cron.d/dump
