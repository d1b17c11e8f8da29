#!/bin/sh
if version=$(psql -Atc "select value from llx_const where name = 'MAIN_VERSION_LAST_INSTALL'" 2>&1) && [ "$version" ]; then
  printf 'Content-Type: text/plain\r\n\r\nThe ERP, version %s\n' "$version"
else
  printf 'Status: 500 Error\r\nContent-Type: text/plain\r\n\r\n%s\n' "${version:-It is not installed.}"
fi
