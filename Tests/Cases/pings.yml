# Releases that only a visitor who uses the app can judge.
# The right results were written before the first run.
pings-many-harms:
  {live: true, change: [page-opens, worker-dies, events-thrown-away, form-gives-500, locked-out-at-boot], result: failed,
   lists: ["is now open: a stranger sees", "No module named 'mailer'", "now store nothing", "now gives status 500",
           "image registry.acme.test/pings", "login with sudo no longer works on box"]}
# For each of these two, the base is asked again.
pings-numbers-and-sessions:
  {live: true, change: [doubled-amounts, other-secret-key], result: failed,
   lists: ["differ for the same row of `checks`", "session at http://box/login as admin no longer works"]}
pings-page-opens:
  {change: page-opens, result: failed, says: ["page http://box/events as admin is now open: a stranger sees"]}
pings-worker-dies:
  {change: worker-dies, result: failed,
   says: ["program python worker.py in container pings is gone or keeps dying", "No module named 'mailer'"]}
pings-events-thrown-away:
  {change: events-thrown-away, result: failed, says: ["added rows to `events`", "now store nothing"]}
pings-form-gives-500:
  {change: form-gives-500, result: failed, says: ["/name (name) as admin", "status 500", "KeyError('title')"]}
pings-form-stores-nothing:
  {change: form-stores-nothing, result: failed, says: ["/name (name) as admin", "now stores nothing"]}
pings-doubled-amounts:
  {change: doubled-amounts, result: failed, says: ["differ for the same row of `checks`", "days` is now `"]}
pings-other-secret-key:
  {change: other-secret-key, result: failed, says: ["session at http://box/login as admin no longer works"]}
pings-ok-redesign: {change: ok-redesign, result: passed}
pings-ok-calls-home: {change: ok-calls-home, result: passed, lists: ["a host outside the sandbox"]}
pings-restored: {live: true, drill: Restore, result: passed}
pings-restored-cannot-save:
  {drill: Restore, result: failed, says: ["/name (name) as admin"],
   edits: {"- name: dropped": "- name: dropped\n        mayDiffer: ['box: file /opt/app/web.py']"},
   rewrites: {"ON_ERROR_STOP=1'": "ON_ERROR_STOP=1'\nssh box 'sudo sed -i s/UPDATE/UPDATES/ /opt/app/web.py; sudo docker restart pings'"}}
