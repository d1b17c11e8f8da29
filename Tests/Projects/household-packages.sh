#!/bin/bash
# Downloads both versions of each app of the labs `household`, `apps` and `portal`
# into the folder $1. It needs Debian 12 on x86-64, with pip and micromamba. It starts none of the apps.
# Serve that folder while you record: python3 -m http.server --bind 127.0.0.1 --directory FOLDER 8471
set -euo pipefail
mkdir -p "$1"/{wheels,debs}; cd "$1"
scratch=$(mktemp -d); trap 'rm -rf "$scratch"' EXIT

# The old releases get libraries of their own time.
printf '%s\n' 'python-dateutil<3' 'passlib<1.8' 'pillow<12' 'pillow-heif<1.2' 'gunicorn<24' 'soupsieve<2.9' 'twisted<26.5' \
  'prometheus-client<0.26' >"$scratch/limits"
wheels() { python3 -m pip wheel --quiet --prefer-binary --constraint "$scratch/limits" --wheel-dir wheels "$@"; }
wheels radicale==3.1.9; wheels radicale==3.5.10
wheels matrix-synapse==1.153.0; wheels matrix-synapse==1.163.2
wheels wagtail==6.3.8 gunicorn; wheels wagtail==7.4.5
for v in 7.0 7.2; do wheels "trytond==$v.*" "trytond-party==$v.*" "proteus==$v.*" psycopg2-binary; done
wheels python-sql==1.8.1; wheels python-sql==1.5.2

for v in 1.25.4 1.25.5; do
  micromamba create --quiet --yes --no-deps --prefix "$scratch/$v" --channel conda-forge "gitea=$v"
  cp "$scratch/$v/bin/gitea" "gitea-$v"
done

# PostgreSQL 13 is what a server still has after its upgrade from Debian 11.
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Codename: bookworm' | sed -n 1p)
mkdir -p "$scratch/lists/partial"
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror bullseye main" >"$scratch/sources.list"
old() { apt-get -qq -o Dir::Etc::SourceList="$scratch/sources.list" -o Dir::Etc::SourceParts=- -o Dir::State::Lists="$scratch/lists" -o Dir::Cache="$scratch" "$@"; }
old update
(cd debs && old download postgresql-13 postgresql-client-13 libicu67 libssl1.1 libllvm11 libldap-2.4-2 libffi7 && tar -cf ../postgresql-13.tar ./*.deb)
chmod -R a+rX .
