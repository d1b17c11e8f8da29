file-left-out: {drill: Partial, result: failed, says: ["box: file /srv/docs/old is gone"]}
file-left-out-after-archive: {drill: Partial, after: Archive, result: failed, says: ["box: file /srv/docs/old is gone"]}
account-without-password: {drill: Account, result: failed, says: ["no longer has ann in group adm"]}
junk-in-a-packages-file:
  {drill: Conffile, result: failed, says: ["box: file /etc/logrotate.conf has different content"]}
certificate-left-out: {drill: Certificate, result: failed, says: ["box: file /etc/ssl/certs/shop.pem is gone"]}
no-names: {drill: NoNames, result: failed, says: ["has other values of name in 500 of its 500 rows"]}
no-balances: {drill: NoBalances, result: failed, says: ["has other values of balance in 499 of its 500 rows"]}
no-balances-among-random-rows:
  drill: NoBalances
  edits: &random-row {"where id = 1": "where id = (select 1 + abs(random() % 500))"}
  result: failed
  says: [has other values of balance]
no-devices: {drill: NoDevices, result: failed, says: ["state.json has lost or changed 100 of its 102 keys and values"]}
request-not-repeated: {drill: Post, result: failed, says: ["the likely cause is the request at RECOVERY.md:"]}
request-erases-names:
  drill: Get
  edits: {"name = name || '!' where id = 7": "name = null"}
  learns: true
  result: failed
  says: [has other values of name in 500 of its 500 rows, which may change no more than 20 cells]
no-balances-after-a-nightly-job:
  drill: NoBalances
  edits: {"where id = 1": "where id = 1 or unixepoch() < SOON"}
  after: Till
  learns: true
  result: unproven
  says: [500 of its 500 rows differ in balance]
no-balances-in-a-slow-case:
  drill: NoBalances
  edits:
    enable --now till: enable --now till tick
    "sleep 40; do date >/var/lib/tick/stamp": "sleep 50; do till-sql 'update account set balance = balance + 1'"
    "  NoBalances:\n": "  NoBalances:\n    stepTimeout: 3m\n"
  rewrites: {"## No balances\n": "## No balances\n\n```sh\nsleep 30\n```\n"}
  learns: true
  result: unproven
  says: [500 of its 500 rows differ in balance]

right-request: {drill: Get, result: passed}
right-archive: {drill: Archive, result: passed}
right-slow: {drill: Slow, edits: {"enable --now till": "enable --now tick"}, result: passed}
right-slow-in-one-sandbox:
  drill: Slow
  # With another text, it shares no quiet run with the case above.
  edits: {"enable --now till": "enable --now tick.service"}
  variables: {DRILL_SANDBOXES: "1"}
  result: passed
right-system: {drill: System, result: passed}
right-till: {drill: Till, result: passed}
right-random-rows: {drill: Till, edits: *random-row, result: passed}
right-meter: {drill: Meter, result: passed}
