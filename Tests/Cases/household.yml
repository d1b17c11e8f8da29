household-gitea: {change: gitea, result: passed}
household-radicale: {change: radicale, result: passed}
household-postgres: {change: postgres, result: passed}
household-hardened: {change: hardened, result: passed}
household-gitea-slow: {change: gitea-slow, result: failed, says: ["port 3000 on home was down"]}
household-new-secret:
  {change: new-secret, result: failed,
   says: ["key SECRET_KEY in /etc/gitea/app.ini has another value"]}
household-new-user: {change: new-user, result: failed, says: ["write access of radicale"]}
household-read-only: {change: read-only, result: failed, says: ["write access of gitea to /srv/git"]}
household-no-udp: {change: no-udp, result: failed, says: ["name printer.home.test (A over UDP)"]}
household-default-path:
  {change: default-path, result: failed,
   says: ["forge.db, and is now /var/lib/gitea/data/gitea.db"]}

# A job whose program has moved.
household-old-job-path: {change: old-job-path, result: failed, says: ["job send"]}
