# The ways in which a drill could pass although nothing was shown. They take seconds, so most of them are live.
box-stopped: {live: true, drill: Start, case: stopped, result: passed, lists: [No store noticed the fault]}
box-still-broken:
  {live: true, drill: Start, case: still broken, result: failed,
   says: ["the fault is still there: GET http://box:8080/broken"]}
box-silent-before:
  {live: true, drill: Start, case: silent before the fault, result: unproven, says: [gave no answer before the fault]}
box-silent-after: {live: true, drill: Hang, result: unproven, says: [gives no answer]}
box-keeps-dying:
  {live: true, drill: Start, case: dies every few seconds, result: failed,
   says: [the lab did not stay healthy, "unit app.service on box (exit 137"]}
box-killed-once: {live: true, drill: Start, case: killed once, result: passed}
box-last-line-fails: {live: true, drill: Typo, result: failed, says: ["RECOVERY.md:25:"]}
box-lost-write:
  {live: true, drill: Lose, result: failed, says: ["letters: 1 write is lost (number 1, from ", older than the backup]}

# What becomes of all that a fault has hit.
log-not-seen: {live: true, drill: Restore, result: unproven, says: ["box: folder /var/lib/diary/wal was destroyed or changed"]}
new-key: {drill: NewKey, result: failed, says: ["box: file /etc/diary/key has different content"]}
box-log-in-a-dump:
  {live: true, drill: Restore, result: passed,
   edits: {"settle:": "baseline: {Diary: {on: box, folders: /var/lib/diary/wal, run: grep -rh old /var/lib/diary}}\nsettle:"}}
box-baseline-differs:
  {live: true, drill: NewKey, result: failed, edits: {"settle:": "baseline: {key: {on: box, run: cksum /etc/diary/key}}\nsettle:"},
   says: ["key is not as before the fault: it has lost 1 of its 1 lines, and gained 1"]}
box-same-size-and-time:
  {live: true, drill: NewKey, result: failed, says: ["box: file /etc/diary/key has different content"],
   edits: {"rm -r /etc/diary}": "cd /etc/diary; touch -r key /run/time; printf T 1<>key; touch -r /run/time key}"},
   rewrites: {"sudo mkdir /etc/diary && echo another key | sudo tee /etc/diary/key && ": ""}}

box-canary:
  {live: true, drill: Canary, result: passed, lists: [/etc/greeting],
   rewrites: {"## Hang\n": "## Greet\n\n```sh\nssh box 'echo hello | sudo tee /etc/greeting'\n```\n\n## Hang\n"},
   edits: {"settle:": "gates: {Canary: {runbook: {path: RECOVERY.md}, section: Greet, links: {file: {on: box, run: test -e /etc/greeting}}}}\nsettle:"}}

# Changes that harm later, or only in production.
box-short-life: {live: true, change: short-life, result: failed, says: ["these have died: unit app.service on box (exit 137"]}
box-memory-limit: {live: true, change: memory-limit, result: unproven, says: [the change adds or lowers a memory limit]}
