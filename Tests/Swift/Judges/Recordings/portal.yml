# Changes of two real apps behind their logins. The right results are model-labelled, and were written before the first run.
portal-gitea-upgrade: {lab: portal, change: gitea-upgrade, result: passed}
portal-gitea-title: {lab: portal, change: gitea-title, result: passed}
portal-gitea-short-lists: {lab: portal, change: gitea-short-lists, result: passed}
portal-gitea-no-sign-up: {lab: portal, change: gitea-no-sign-up, result: passed}
portal-gitea-cookie: {lab: portal, change: gitea-cookie, result: passed}
portal-gitea-german: {lab: portal, change: gitea-german, result: passed}
portal-gitea-empty-template:
  {lab: portal, change: gitea-empty-template, result: failed, says: ["as ann showed", "of `issue`", "and shows none"]}
portal-mail-long-lists: {lab: portal, change: mail-long-lists, result: passed}
portal-mail-footer: {lab: portal, change: mail-footer, result: passed}
portal-mail-german: {lab: portal, change: mail-german, result: passed}
portal-mail-memory: {lab: portal, change: mail-memory, result: passed}
portal-mail-no-fetchmail: {lab: portal, change: mail-no-fetchmail, result: passed}
portal-mail-wrong-table: {lab: portal, change: mail-wrong-table, result: failed, says: ["as admin@example.org"]}
