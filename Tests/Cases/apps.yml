# A run without entries has advised these two. Synapse needs none.
apps-upgrades:
  {change: upgrades, result: passed,
   mayDiffer: &advised ["club: file /var/lib/wagtail/static/staticfiles.json", "club: only values of table ir_*"]}
apps-upgrades-with-losses: {change: upgrades-with-losses, mayDiffer: *advised, result: failed, says: ["data is lost"]}

# The first two lines of each failure name its cause.
apps-tryton-broken: {change: tryton-broken, result: failed, begins: ["psycopg2"]}
