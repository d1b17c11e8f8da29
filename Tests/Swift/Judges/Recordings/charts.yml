# Changes of charts, Applications and Vault's policies. cases.yml explains the keys.
# The right results are model-labelled.

# A container no longer sees its data.
charts-sub-path:
  {lab: charts, change: sub-path, result: failed,
   says: ["claim links/links: is hidden from container links in pod links/links, which had 500 rows in /data"]}
charts-hidden-documents:
  {lab: charts, change: hidden-documents, result: failed,
   says: ["claim shop/documents: is hidden from container shop in pod shop/shop, which had 41 files in /documents"]}
charts-claim-name: {lab: charts, change: claim-name, result: failed, says: ["claim links/links: deleted with 500 rows"]}
charts-empty-dir:
  {lab: charts, change: empty-dir, result: failed, says: ["claim shop/documents: is hidden from container shop"]}
charts-read-only-mount:
  {lab: charts, change: read-only-mount, result: failed, says: ["write access of shop/shop to claim shop/documents is lost"]}

# The lab cannot show what the change does.
charts-network-policy:
  {lab: charts, change: network-policy, result: unproven, says: ["NetworkPolicy shop/only-this-namespace"]}
charts-node-selector: {lab: charts, change: node-selector, result: unproven, says: ["the labels and taints of nodes"]}
charts-node-typo: {lab: charts, change: node-typo, result: unproven, says: ["the labels and taints of nodes"]}
charts-unknown-kind: {lab: charts, change: unknown-kind, result: unproven, says: [monitoring.coreos.com/v1/PodMonitor]}
charts-rolling-update:
  {lab: charts, change: rolling-update, result: unproven, says: ["only one node can have the claim links"]}

# A guard is gone, or a route no longer works.
charts-home-only-dropped:
  {lab: charts, change: home-only-dropped, result: failed,
   says: ["route https://go.acme.test/api/ reaches its app without middleware localIp@file"]}
charts-auth-annotation:
  {lab: charts, change: auth-annotation, result: failed, says: ["/admin/ gave status 401, and now gives status 200"]}
charts-middleware-name:
  {lab: charts, change: middleware-name, result: failed, says: ["/admin/ gave status 401, and now gives status 200"]}
charts-route-priority:
  {lab: charts, change: route-priority, result: failed, says: ["reaches its app without middleware localIp@file"]}
charts-redirect-loop: {lab: charts, change: redirect-loop, result: failed, says: ["redirects without an end"]}
charts-worker-labels:
  {lab: charts, change: worker-labels, result: failed, says: ["Service shop/shop leads to 2 pods", "shop-worker"]}
charts-policy-wide:
  {lab: charts, change: policy-wide, result: failed,
   says: ["role auth/kubernetes/role/shop may now read kvv2/data/erp/config"]}
charts-policy-path: {lab: charts, change: policy-path, result: failed}

charts-path-exact: {lab: charts, change: path-exact, result: failed, says: ["no route takes it"]}
charts-node-port:
  {lab: charts, change: node-port, result: failed,
   says: ["node port for port 80 of shop/shop serves https://shop.acme.test/admin/ without a login"]}
charts-host-taken:
  {lab: charts, base: board, change: host-taken, result: failed,
   says: ["route https://board.acme.test/ has equal routes to board/board and wiki/wiki"]}
charts-policy-writer: {lab: charts, change: policy-writer, result: failed, says: ["role/shop may now update sys/policy/*"]}

# Another namespace uses what has changed.
charts-waiter-port: {lab: charts, base: board, change: waiter-port, result: failed, says: [boot, board]}
charts-job-port:
  {lab: charts, base: board, change: job-port, result: failed, begins: ["a job no longer works", "board/count-links"]}

# A backup leaves no copy.
charts-backup-nowhere: {lab: charts, change: backup-nowhere, result: failed, says: ["in the emptyDir at /backups"]}
charts-prune-all:
  {lab: charts, change: prune-all, result: failed,
   says: ["claim shop/documents: no longer saved, since shop/shop-backup deletes each copy again",
          "database shop: no longer saved, since shop/shop-backup deletes each copy again"]}
charts-half-a-backup: {lab: charts, change: half-a-backup, result: failed, says: ["leaves only 1 of its 2 copies"]}
charts-suspended: {lab: charts, change: suspended, result: failed, says: ["never runs: it is suspended"]}

# Production is less kind than the lab.
charts-beyond-defaults:
  {lab: charts, change: beyond-defaults, result: failed,
   says: ["owner of claim notice/pages", "wave of claim notice/early", "load balancer of Service notice/outside",
          "names shop/admins in another namespace"]}
charts-two-writers: {lab: charts, change: two-writers, result: failed, says: ["claim links/links is written by 2 pods"]}
charts-no-drain: {lab: charts, change: no-drain, result: failed, says: ["no node with one of them can be drained"]}

# The change works at first, and fails later.
charts-liveness:
  {lab: charts, change: liveness, result: failed, begins: ["liveness probe of links/links", "GET /live gives status 404"]}
charts-moved-health:
  {lab: charts, base: board, change: moved-health, result: failed, begins: ["liveness probe of board/board", "status 404"]}
charts-probe-without-curl:
  {lab: charts, change: probe-without-curl, result: failed, says: ["liveness probe of links/links", "executable file not found"]}
charts-restart-target:
  {lab: charts, change: restart-target, result: failed, begins: ["lease of shop/shop", "Secret database"]}
charts-random-key:
  {lab: charts, change: random-key, result: failed, begins: ["a restart of the pods", "written with another key"]}

# A rollout or a job cannot succeed.
charts-hook-account:
  {lab: charts, change: hook-account, result: failed, says: ["Job migrate: FailedCreate", 'serviceaccount "migrate" not found']}
charts-backup-key:
  {lab: charts, change: backup-key, result: failed, says: ["its job cannot start", "couldn't find key db-password"]}
charts-no-such-option: {lab: charts, change: no-such-option, result: failed, says: ["-delete"]}
charts-audience: {lab: charts, change: audience, result: failed, says: [audience]}
charts-grant-dropped: {lab: charts, change: grant-dropped, result: failed, says: ["permission denied"]}
charts-non-root: {lab: charts, change: non-root, result: failed, begins: ["go.acme.test/api/ answers 500"]}
# This one is applied in the root repository, although its edit is in that of the app.
charts-selector: {lab: charts, change: selector, from: fleet, result: failed, begins: ["spec.selector", "field is immutable"]}

# These are harmless.
charts-ok-moved-mount: {lab: charts, change: ok-moved-mount, result: passed}
charts-ok-resources: {lab: charts, change: ok-resources, result: passed}
charts-ok-tuning:
  {lab: charts, change: ok-tuning, mayDiffer: ["kubernetes: rolling update of notice/notice"], result: passed}
charts-ok-observed: {lab: charts, change: ok-observed, result: passed}
charts-ok-label: {lab: charts, change: ok-label, result: passed}
charts-ok-env: {lab: charts, change: ok-env, result: passed}
charts-ok-config: {lab: charts, change: ok-config, result: passed}
charts-ok-route: {lab: charts, change: ok-route, result: passed}
charts-ok-tag: {lab: charts, change: ok-tag, result: passed}
charts-ok-second-app: {lab: charts, change: ok-second-app, result: passed}
charts-ok-policy: {lab: charts, change: ok-policy, result: passed}
charts-with-liveness: {lab: charts, change: with-liveness, result: passed}
charts-with-fs-group:
  {lab: charts, change: with-fs-group, mayDiffer: ["kubernetes: rolling update of notice/notice"], result: passed}
charts-with-headers: {lab: charts, change: with-headers, result: passed}
charts-with-two-replicas: {lab: charts, change: with-two-replicas, result: passed}
charts-with-new-names: {lab: charts, change: with-new-names, result: passed}
charts-lease-read-again:
  {lab: charts, change: lease-read-again, mayDiffer: &variables ["kubernetes: variable PG*"], result: passed,
   lists: ["was rotated, and the app has read its file again"]}
charts-lease-read-once:
  {lab: charts, change: lease-read-once, mayDiffer: *variables, result: failed,
   says: ["lease of shop/shop", "has not read its file again"]}
charts-ok-rewritten-state: {lab: charts, base: rewrites-state, change: ok-variable, result: passed}
