# Services that die without a probe, and what a lab cannot try.
services-three-die:
  {change: three-die, result: failed,
   says: ["box: unit notes-index.service has died: ModuleNotFoundError", "box: unit beacon.service has died",
          "box: unit mirror.service has died"]}
services-dies-at-boot:
  {change: dies-at-boot, result: failed,
   says: ["does not survive a boot", "box: unit notes-index.service has died: ModuleNotFoundError"]}
services-retired: {change: retired, result: passed}
services-untried: {change: untried, result: failed, says: ["cron ignores /etc/cron.d/second.stamp"]}
services-two-errors:
  {change: two-errors, result: failed, says: ["could not read words.list: No such file or directory"]}
services-timer-typo:
  {change: timer-typo, result: failed,
   begins: ["notes-count.timer is enabled, but systemd cannot start it"], says: ["Mon..Sun*-*-* 03:30"]}
services-new-schedule: {change: new-schedule, result: passed}
