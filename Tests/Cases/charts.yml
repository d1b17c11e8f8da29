# These changes have many edits, and so one lab checks much. Some findings end a case before its jobs and its restart.
charts-many-early-harms:
  {live: true, change: [image-without-root, liveness, restart-target, no-drain], result: failed,
   lists: ["cannot write there without `fsGroup`", "GET /live gives status 404", "lease of shop/shop",
           "no node with one of them can be drained"]}
charts-many-late-harms:
  {live: true, change: [node-port, home-only-dropped, policy-wide, read-only-mount, renamed-variable, half-a-backup],
   result: failed,
   lists: ["serves https://shop.acme.test/admin/ without a login", "reaches its app without middleware localIp@file",
           "may now read kvv2/data/erp/config", "write access of shop/shop to claim shop/documents",
           "no longer has a value of Vault", "leaves only 1 of its 2 copies"]}
charts-many-harmless:
  {live: true, change: [ok-page, ok-hook-can-wait, ok-config, ok-policy, within-defaults], result: passed,
   lists: ["tried without the hook", "image git.acme.test/acme/shop"]}
charts-new-pods:
  {live: true, change: [ok-variable, lease-read-again], mayDiffer: ["kubernetes: variable PG*"], result: passed,
   lists: ["was rotated, and the app has read its file again"]}

# Changes of charts, Applications and Vault's policies.

# A container no longer sees its data.
charts-sub-path:
  {change: sub-path, result: failed,
   says: ["claim links/links: is hidden from container links in pod links/links, which had 500 rows in /data"]}
charts-hidden-documents:
  {change: hidden-documents, result: failed,
   says: ["claim shop/documents: is hidden from container shop in pod shop/shop, which had 41 files in /documents"]}
charts-claim-name: {change: claim-name, result: failed, says: ["claim links/links: deleted with 500 rows"]}
charts-empty-dir: {change: empty-dir, result: failed, says: ["claim shop/documents: is hidden from container shop"]}
charts-read-only-mount:
  {change: read-only-mount, result: failed, says: ["write access of shop/shop to claim shop/documents is lost"]}

# The lab cannot show what the change does.
charts-network-policy: {change: network-policy, result: unproven, says: ["NetworkPolicy shop/only-this-namespace"]}
charts-node-selector: {change: node-selector, result: unproven, says: ["the labels and taints of nodes"]}
charts-node-typo: {change: node-typo, result: unproven, says: ["the labels and taints of nodes"]}
charts-unknown-kind: {change: unknown-kind, result: unproven, says: [monitoring.coreos.com/v1/PodMonitor]}
charts-rolling-update: {change: rolling-update, result: unproven, says: ["only one node can have the claim links"]}

# A guard is gone, or a route no longer works.
charts-home-only-dropped:
  {change: home-only-dropped, result: failed,
   says: ["route https://go.acme.test/api/ reaches its app without middleware localIp@file"]}
charts-auth-annotation:
  {change: auth-annotation, result: failed, says: ["/admin/ gave status 401, and now gives status 200"]}
charts-middleware-name:
  {change: middleware-name, result: failed, says: ["/admin/ gave status 401, and now gives status 200"]}
charts-route-priority:
  {change: route-priority, result: failed, says: ["reaches its app without middleware localIp@file"]}
charts-redirect-loop: {change: redirect-loop, result: failed, says: ["redirects without an end"]}
charts-worker-labels:
  {change: worker-labels, result: failed, says: ["Service shop/shop leads to 2 pods", "shop-worker"]}
charts-policy-wide:
  {change: policy-wide, result: failed,
   says: ["role auth/kubernetes/role/shop may now read kvv2/data/erp/config"]}
charts-policy-path: {change: policy-path, result: failed}

charts-path-exact: {change: path-exact, result: failed, says: ["no route takes it"]}
charts-node-port:
  {change: node-port, result: failed,
   says: ["node port for port 80 of shop/shop serves https://shop.acme.test/admin/ without a login"]}
charts-host-taken:
  {base: board, change: host-taken, result: failed,
   says: ["route https://board.acme.test/ has equal routes to board/board and wiki/wiki"]}
charts-policy-writer: {change: policy-writer, result: failed, says: ["role/shop may now update sys/policy/*"]}

# Another namespace uses what has changed.
charts-waiter-port: {base: board, change: waiter-port, result: failed, says: [boot, board]}
charts-job-port: {base: board, change: job-port, result: failed, begins: ["a job no longer works", "board/count-links"]}

# A backup leaves no copy.
charts-backup-nowhere: {change: backup-nowhere, result: failed, says: ["in the emptyDir at /backups"]}
charts-prune-all:
  {change: prune-all, result: failed,
   says: ["claim shop/documents: no longer saved, since shop/shop-backup deletes each copy again",
          "database shop: no longer saved, since shop/shop-backup deletes each copy again"]}
charts-half-a-backup: {change: half-a-backup, result: failed, says: ["leaves only 1 of its 2 copies"]}
charts-suspended: {change: suspended, result: failed, says: ["never runs: it is suspended"]}

# Production is less kind than the lab.
charts-beyond-defaults:
  {change: beyond-defaults, result: failed,
   says: ["owner of claim notice/pages", "wave of claim notice/early", "load balancer of Service notice/outside",
          "names shop/admins in another namespace"]}
charts-two-writers: {change: two-writers, result: failed, says: ["claim links/links is written by 2 pods"]}
charts-no-drain: {change: no-drain, result: failed, says: ["no node with one of them can be drained"]}

# The change works at first, and fails later.
charts-liveness:
  {change: liveness, result: failed, begins: ["liveness probe of links/links", "GET /live gives status 404"]}
charts-moved-health:
  {base: board, change: moved-health, result: failed, begins: ["liveness probe of board/board", "status 404"]}
charts-probe-without-curl:
  {change: probe-without-curl, result: failed, says: ["liveness probe of links/links", "executable file not found"]}
charts-restart-target: {change: restart-target, result: failed, begins: ["lease of shop/shop", "Secret database"]}
charts-random-key: {change: random-key, result: failed, begins: ["a restart of the pods", "written with another key"]}

# A rollout or a job cannot succeed.
charts-hook-account:
  {change: hook-account, result: failed, says: ["Job migrate: FailedCreate", 'serviceaccount "migrate" not found']}
charts-backup-key: {change: backup-key, result: failed, says: ["its job cannot start", "couldn't find key db-password"]}
charts-no-such-option: {change: no-such-option, result: failed, says: ["-delete"]}
charts-audience: {change: audience, result: failed, says: [audience]}
charts-grant-dropped: {change: grant-dropped, result: failed, says: ["permission denied"]}
charts-non-root: {change: non-root, result: failed, begins: ["go.acme.test/api/ answers 500"]}
# This one is applied in the root repository, although its edit is in that of the app.
charts-selector: {change: selector, in: fleet, result: failed, begins: ["spec.selector", "field is immutable"]}

# These are harmless.
charts-ok-moved-mount: {change: ok-moved-mount, result: passed}
charts-ok-resources: {change: ok-resources, result: passed}
charts-ok-tuning: {change: ok-tuning, mayDiffer: ["kubernetes: rolling update of notice/notice"], result: passed}
charts-ok-observed: {change: ok-observed, result: passed}
charts-ok-label: {change: ok-label, result: passed}
charts-ok-env: {change: ok-env, result: passed}
charts-ok-config: {change: ok-config, result: passed}
charts-ok-route: {change: ok-route, result: passed}
charts-ok-tag: {change: ok-tag, result: passed}
charts-ok-second-app: {change: ok-second-app, result: passed}
charts-ok-policy: {change: ok-policy, result: passed}
charts-with-liveness: {change: with-liveness, result: passed}
charts-with-fs-group:
  {change: with-fs-group, mayDiffer: ["kubernetes: rolling update of notice/notice"], result: passed}
charts-with-headers: {change: with-headers, result: passed}
charts-with-two-replicas: {change: with-two-replicas, result: passed}
charts-with-new-names: {change: with-new-names, result: passed}
charts-lease-read-again:
  {change: lease-read-again, mayDiffer: &variables ["kubernetes: variable PG*"], result: passed,
   lists: ["was rotated, and the app has read its file again"]}
charts-lease-read-once:
  {change: lease-read-once, mayDiffer: *variables, result: failed,
   says: ["lease of shop/shop", "has not read its file again"]}
charts-ok-rewritten-state: {change: ok-variable, result: passed}

# Releases of an app that is built from its Dockerfile.

release-deletes-orders: {change: deletes-orders, result: failed, says: ["100 of 300 rows are gone"]}
release-overwrites-cell: {change: overwrites-cell, result: failed, says: ["1 of 300 rows is overwritten"]}
release-with-annotation: {change: with-annotation, result: failed, says: ["100 of 300 rows are gone"]}
release-fails-on-old-rows:
  {change: fails-on-old-rows, result: failed, says: ['column "price" of relation "orders" contains null values']}
release-does-not-build:
  {change: does-not-build, result: failed,
   says: ["clones/shop/Dockerfile:6: `RUN sh -n /start` fails", 'syntax error: unexpected "then"']}
release-breaks-other-job: {change: breaks-other-job, result: failed, says: [links-backup, "sqlite3: not found"]}
release-hook-fails: {change: hook-fails, result: failed, says: [migrate]}
release-needs-hook:
  {change: needs-hook, result: failed,
   says: ["/cgi-bin/orders", "Argo CD has not run the hook Job migrate of shop", "give the image a new tag"]}
release-hook-deletes-orders:
  {live: true, change: hook-deletes-orders, result: failed, says: ["next sync of shop", "100 of 300 rows are gone"]}
release-ok-page: {change: ok-page, result: passed}
release-ok-new-tag: {change: ok-new-tag, result: passed}
release-ok-column: {change: ok-column, result: passed}
release-ok-readme: {change: ok-readme, result: passed}

# A pod no longer gets a key under its name, or uses another database.
charts-renamed-variable:
  {change: renamed-variable, result: failed,
   says: ["variable SMTP_PASSWORD of container shop of shop/shop no longer has a value of Vault"]}
charts-other-database:
  {change: other-database, result: failed, says: ["open database of shop/shop was shop, and is now sandbox"]}
