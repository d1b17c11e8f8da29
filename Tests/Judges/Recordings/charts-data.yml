# Data that a container no longer sees. cases.yml explains the keys.

charts-sub-path:
  {lab: charts, change: sub-path, result: failed,
   says: ["claim links/links: is hidden from container links in pod links/links, which had 500 rows in /data"]}
charts-hidden-documents:
  {lab: charts, change: hidden-documents, result: failed,
   says: ["claim shop/documents: is hidden from container shop in pod shop/shop, which had 41 files in /documents"]}
charts-claim-name: {lab: charts, change: claim-name, result: failed, says: ["claim links/links: deleted with 500 rows"]}
charts-ok-moved-mount: {lab: charts, change: ok-moved-mount, result: passed}

gallery-other-volume:
  {lab: gallery, change: other-volume, result: failed,
   says: ["volume gallery_photos: is hidden from container gallery_web_1, which had 12 files in /photos"]}
gallery-moved-mount:
  {lab: gallery, change: moved-mount, result: failed,
   says: ["that is now in /media, and a setting still names the old path"]}
gallery-renamed-and-moved: {lab: gallery, change: renamed-and-moved, result: passed}
gallery-restored: {lab: gallery, drill: Restore, result: passed}
gallery-not-restarted:
  {lab: gallery, drill: Restore, rewrites: {"gallery_web_1 ": ""}, result: failed,
   says: ["folder /srv/scans is hidden from container gallery_web_1, which had 12 files in /scans"]}
