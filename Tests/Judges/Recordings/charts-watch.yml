# Changes of charts whose rollout or job cannot succeed.
charts-hook-account:
  {lab: charts, change: hook-account, result: failed, says: ["Job migrate: FailedCreate", 'serviceaccount "migrate" not found']}
charts-backup-key:
  {lab: charts, change: backup-key, result: failed, says: ["its job cannot start", "couldn't find key db-password"]}
charts-middleware-name:
  {lab: charts, change: middleware-name, result: failed, says: ["/admin/ gave status 401, and now gives status 200"]}
charts-worker-labels:
  {lab: charts, change: worker-labels, result: failed, says: ["Service shop/shop leads to 2 pods", "shop-worker"]}
