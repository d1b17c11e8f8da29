# Changes of two real apps behind their logins. The right results were written before the first run.
portal-gitea-upgrade: {change: gitea-upgrade, result: passed}
portal-gitea-title: {change: gitea-title, result: passed}
portal-gitea-short-lists: {change: gitea-short-lists, result: passed}
portal-gitea-no-sign-up: {change: gitea-no-sign-up, result: passed}
portal-gitea-cookie: {change: gitea-cookie, result: passed}
portal-gitea-german: {change: gitea-german, result: passed}
portal-gitea-empty-template:
  {change: gitea-empty-template, result: failed, says: ["as ann showed", "of `issue`", "and shows none"]}
portal-mail-long-lists: {change: mail-long-lists, result: passed}
portal-mail-footer: {change: mail-footer, result: passed}
portal-mail-german: {change: mail-german, result: passed}
portal-mail-memory: {change: mail-memory, result: passed}
portal-mail-no-fetchmail: {change: mail-no-fetchmail, result: passed}
portal-mail-wrong-table: {change: mail-wrong-table, result: failed, says: ["as admin@example.org"]}
