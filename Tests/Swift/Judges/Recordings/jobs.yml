# Changes that harm a scheduled job, or add one that does harm. cases.yml explains the keys.
apply-reminders:
  {lab: books, change: reminders, result: failed, says: ["a job no longer works", "office: job remind: fails now"]}
apply-yearly-backup:
  {lab: books, change: yearly-backup, result: failed,
   says: ["a backup runs too seldom", "up to 365 days pass between two runs, instead of 24 h"]}
apply-night-cleaner:
  {lab: books, change: night-cleaner, result: failed, says: ["after the job `crontab of root: tidy` on office, data is lost"]}
apply-old-files:
  {lab: books, change: old-files, result: passed,
   warns: ["`crontab of root: tidy` on office goes through office: /srv/books, and saves nothing"]}
