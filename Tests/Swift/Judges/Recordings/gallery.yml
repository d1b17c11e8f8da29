# Data that a container of Compose no longer sees. cases.yml explains the keys.
gallery-other-volume:
  {lab: gallery, change: other-volume, result: failed,
   says: ["volume gallery_photos: is hidden from container gallery_web_1, which had 12 files in /photos"]}
gallery-moved-mount:
  {lab: gallery, change: moved-mount, result: failed,
   says: ["that is now in /media, and a setting still names the old path"]}
gallery-misspelt-variable:
  {lab: gallery, change: misspelt-variable, result: unproven, says: ["only a new setting names that path"]}
gallery-empty-volume:
  {lab: gallery, base: with-inbox, change: no-inbox, result: unproven, says: ["/inbox, but it is empty in the lab"]}
gallery-renamed-and-moved: {lab: gallery, change: renamed-and-moved, result: passed}
gallery-restored: {lab: gallery, drill: Restore, result: passed}
gallery-not-restarted:
  {lab: gallery, drill: Restore, rewrites: {"gallery_web_1 ": ""}, result: failed,
   says: ["folder /srv/scans is hidden from container gallery_web_1, which had 12 files in /scans"]}
