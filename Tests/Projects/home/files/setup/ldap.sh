#!/bin/bash
set -euo pipefail
systemctl stop slapd
{
  printf 'dn: ou=people,dc=home,dc=example\nobjectClass: organizationalUnit\nou: people\n\n'
  for n in $(seq 620); do
    printf 'dn: uid=member%d,ou=people,dc=home,dc=example\nobjectClass: inetOrgPerson\nuid: member%d\ncn: Member %d\nsn: M%d\nuserPassword: made-up-%d\n\n' "$n" "$n" "$n" "$n" "$n"
  done
} | slapadd -q -n 1
chown -R openldap: /var/lib/ldap
systemctl start slapd
touch /var/local/ldap.done
