gallery-renamed-variable:
  {base: with-key, change: renamed-variable, result: failed,
   says: ["variable INSTANCE_ID of container gallery_web_1 no longer has a generated key"]}

# Data that a container of Compose no longer sees.
gallery-other-volume:
  {change: other-volume, result: failed,
   says: ["volume gallery_photos: is hidden from container gallery_web_1, which had 12 files in /photos"]}
gallery-moved-mount:
  {change: moved-mount, result: failed,
   says: ["that is now in /media, and a setting still names the old path"]}
gallery-misspelt-variable: {change: misspelt-variable, result: unproven, says: ["only a new setting names that path"]}
gallery-empty-volume:
  {base: with-inbox, change: no-inbox, result: unproven, says: ["/inbox, but it is empty in the lab"]}
gallery-renamed-and-moved: {change: renamed-and-moved, result: passed}
gallery-restored: {drill: Restore, result: passed}
gallery-not-restarted:
  {drill: Restore, rewrites: {"gallery_web_1 ": ""}, result: failed,
   says: ["folder /srv/scans is hidden from container gallery_web_1, which had 12 files in /scans"]}
