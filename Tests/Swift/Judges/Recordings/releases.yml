# Releases of an app that is built from its Dockerfile. The keys are those of cases.yml, and the results are model-labelled.

release-deletes-orders: {lab: releases, change: deletes-orders, result: failed, says: ["100 of 300 rows are gone"]}
release-overwrites-cell: {lab: releases, change: overwrites-cell, result: failed, says: ["1 of 300 rows is overwritten"]}
release-with-annotation: {lab: releases, change: with-annotation, result: failed, says: ["100 of 300 rows are gone"]}
release-fails-on-old-rows:
  {lab: releases, change: fails-on-old-rows, result: failed, says: ['column "price" of relation "orders" contains null values']}
release-does-not-build:
  {lab: releases, change: does-not-build, result: failed,
   says: ["clones/shop/Dockerfile:6: `RUN sh -n /start` fails", 'syntax error: unexpected "then"']}
release-breaks-other-job: {lab: releases, change: breaks-other-job, result: failed, says: [links-backup, "sqlite3: not found"]}
release-hook-fails: {lab: releases, base: with-hook, change: hook-fails, result: failed, says: [migrate]}
release-needs-hook:
  {lab: releases, base: with-hook, change: needs-hook, result: failed,
   says: ["/cgi-bin/orders", "Argo CD has not run the hook Job migrate of shop", "give the image a new tag"]}
release-hook-deletes-orders:
  {lab: releases, base: with-hook, change: hook-deletes-orders, result: failed, says: ["next sync of shop", "100 of 300 rows are gone"]}
release-ok-page: {lab: releases, change: ok-page, result: passed}
release-ok-new-tag: {lab: releases, change: ok-new-tag, result: passed}
release-ok-column: {lab: releases, change: ok-column, result: passed}
release-ok-readme: {lab: releases, change: ok-readme, result: passed}
