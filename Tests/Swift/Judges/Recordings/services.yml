# Services that die without a probe, and warnings that are worth reading. cases.yml explains the keys.
services-three-die:
  {lab: services, change: three-die, result: failed,
   says: ["box: unit notes-index.service has died: ModuleNotFoundError", "box: unit beacon.service has died",
          "box: unit mirror.service has died"]}
services-dies-at-boot:
  {lab: services, change: dies-at-boot, result: failed,
   says: ["does not survive a boot", "box: unit notes-index.service has died: ModuleNotFoundError"]}
services-retired: {lab: services, change: retired, result: passed}
services-warnings:
  {lab: services, change: warnings, result: passed,
   warns: ["nobody asks the UDP ports of beacon on box (7007)", "cron ignores /etc/cron.d/second.stamp",
           "`/etc/cron.d/words: curl` on box fails after the change: curl: (6)", "a sandbox cannot download"]}
services-two-errors:
  {lab: services, change: two-errors, result: failed, says: ["could not read words.list: No such file or directory"]}
