# Upgrades that only a user who logs in can judge.
# The right results were written before the first run.
erp-ok-patch: {change: ok-patch, result: passed}
# A run without entries has advised these two.
erp-ok-upgrade:
  {change: ok-upgrade, result: passed,
   mayDiffer: &advised ["office: column erp_customers.fax", "office: column erp_reports.template"]}
erp-upgrade-overwrites:
  {change: upgrade-overwrites, mayDiffer: *advised, result: failed,
   says: ["table erp_invoices (erp): 400 of 400 rows are overwritten in tax"]}
erp-favourites-left-behind:
  {change: favourites-left-behind, result: failed,
   says: ["in 1 row, fk_menu now points to another row of erp_menus, or to none"]}
erp-other-database: {change: other-database, result: failed, says: ["was erp, and is now erp_sandbox"]}
erp-upgrade-not-owner:
  {change: upgrade-not-owner, mayDiffer: ["office: table *"], result: failed,
   says: ["must be owner of table erp_customers, at `alter table erp_customers drop fax;`"]}
erp-revoked: {change: revoked, result: failed, says: ["permission denied for table erp_customers"]}
erp-upgrade-locked: {change: upgrade-locked, result: failed, says: ["/install/index.php"]}
erp-missing-module:
  {change: missing-module, result: failed,
   says: ["page http://office/invoices as admin showed 25 rows of `erp_invoices`, and shows none"]}
erp-new-hash:
  {change: new-hash, result: failed,
   says: ["login at http://office/ as admin no longer works", "Wrong user or password"]}
erp-restored: {drill: Restore, result: passed}
# The entry allows other values, but not that nobody can log in.
erp-restored-without-passwords:
  {drill: Restore, result: failed, says: ["login at http://office/ as admin no longer works"],
   edits: {"      - name: dropped\n": "      - name: dropped\n        mayDiffer: ['office: column erp_users.password']\n"},
   rewrites: {"ON_ERROR_STOP=1'\n": "ON_ERROR_STOP=1'\nssh office 'cd / && sudo -u postgres psql erp -c \"update erp_users set password = null\"'\n"}}
