# Two real apps behind their logins: Gitea on SQLite, and Debian's PostfixAdmin on PHP and MariaDB.
schema: 4
root: ../..
production: {networks: [198.51.100.51]}
machines:
  office: {replaces: 198.51.100.51}
image:
  debian: bookworm
  user: ops
  offers: [apache2, git, libapache2-mod-php, mariadb-server, php-cli, php-mysql, postfixadmin]
downloads:
  mirrors: ["host.internal:8471"]
provision:
  - ansible: {inventory: drills/sandbox/inventory.yml, playbook: [site.yml]}
settle: 60s
probes:
  gitea: {use: http, url: "http://office:3000/"}
  postfixadmin: {use: http, url: "http://office/postfixadmin/login.php"}
logins:
  - {url: "http://office:3000/user/login", user: ann, password: made-up-1}
  - {url: "http://office/postfixadmin/login.php", user: admin@example.org, password: made-up-22}
