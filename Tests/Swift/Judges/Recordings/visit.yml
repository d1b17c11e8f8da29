# Releases that only a visitor who uses the app can judge. cases.yml and everyday.yml explain the keys.
# The right results are model-labelled, and were written before the first run.
pings-page-opens:
  {lab: pings, change: page-opens, result: failed, says: ["page http://box/events as admin is now open: a stranger sees"]}
pings-worker-dies:
  {lab: pings, change: worker-dies, result: failed,
   says: ["program python worker.py in container pings is gone or keeps dying", "No module named 'mailer'"]}
pings-events-thrown-away:
  {lab: pings, change: events-thrown-away, result: failed, says: ["added rows to `events`", "now store nothing"]}
pings-form-gives-500:
  {lab: pings, change: form-gives-500, result: failed, says: ["/name (name) as admin", "status 500", "KeyError('title')"]}
pings-form-stores-nothing:
  {lab: pings, change: form-stores-nothing, result: failed, says: ["/name (name) as admin", "now stores nothing"]}
pings-doubled-amounts:
  {lab: pings, change: doubled-amounts, result: failed, says: ["differ for the same row of `checks`", "days` is now `"]}
pings-other-secret-key:
  {lab: pings, change: other-secret-key, result: failed, says: ["session at http://box/login as admin no longer works"]}
pings-ok-redesign: {lab: pings, change: ok-redesign, result: passed}
pings-ok-calls-home: {lab: pings, change: ok-calls-home, result: passed, lists: ["a host outside the sandbox"]}
pings-restored: {lab: pings, drill: Restore, result: passed}
pings-restored-cannot-save:
  {lab: pings, drill: Restore, result: failed, says: ["/name (name) as admin"],
   edits: {"- name: dropped": "- name: dropped\n        mayDiffer: ['box: file /opt/app/web.py']"},
   rewrites: {"ON_ERROR_STOP=1'": "ON_ERROR_STOP=1'\nssh box 'sudo sed -i s/UPDATE/UPDATES/ /opt/app/web.py; sudo docker restart pings'"}}
