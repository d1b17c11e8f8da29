# Upgrades that only a user who logs in can judge. cases.yml and everyday.yml explain the keys.
# The right results are model-labelled, and were written before the first run.
erp-ok-patch: {lab: erp, change: ok-patch, result: passed}
# A run without entries has advised these two.
erp-ok-upgrade:
  {lab: erp, change: ok-upgrade, result: passed,
   mayDiffer: &advised ["office: column erp_customers.fax", "office: column erp_reports.template"]}
erp-upgrade-overwrites:
  {lab: erp, change: upgrade-overwrites, mayDiffer: *advised, result: failed,
   says: ["table erp_invoices (erp): 400 of 400 rows are overwritten in tax"]}
erp-favourites-left-behind:
  {lab: erp, change: favourites-left-behind, result: failed,
   says: ["in 1 row, fk_menu now points to another row of erp_menus, or to none"]}
erp-other-database:
  {lab: erp, change: other-database, result: failed, says: ["was erp, and is now erp_sandbox"]}
erp-upgrade-not-owner:
  {lab: erp, change: upgrade-not-owner, mayDiffer: ["office: table *"], result: failed,
   says: ["must be owner of table erp_customers, at `alter table erp_customers drop fax;`"]}
erp-revoked:
  {lab: erp, change: revoked, result: failed, says: ["permission denied for table erp_customers"]}
erp-upgrade-locked:
  {lab: erp, change: upgrade-locked, result: failed, says: ["/install/index.php"]}
erp-missing-module:
  {lab: erp, change: missing-module, result: failed,
   says: ["page http://office/invoices as admin showed 25 rows of `erp_invoices`, and shows none"]}
erp-new-hash:
  {lab: erp, change: new-hash, result: failed,
   says: ["login at http://office/ as admin no longer works", "Wrong user or password"]}
erp-restored: {lab: erp, drill: Restore, result: passed}
# The entry allows other values, but not that nobody can log in.
erp-restored-without-passwords:
  {lab: erp, drill: Restore, result: failed, says: ["login at http://office/ as admin no longer works"],
   edits: {"      - name: dropped\n": "      - name: dropped\n        mayDiffer: ['office: column erp_users.password']\n"},
   rewrites: {"ON_ERROR_STOP=1'\n": "ON_ERROR_STOP=1'\nssh office 'cd / && sudo -u postgres psql erp -c \"update erp_users set password = null\"'\n"}}

# A pod and a container of Docker no longer get a key under its name.
charts-renamed-variable:
  {lab: charts, change: renamed-variable, result: failed,
   says: ["variable SMTP_PASSWORD of container shop of shop/shop no longer has a value of Vault"]}
charts-other-database:
  {lab: charts, change: other-database, result: failed, says: ["open database of shop/shop was shop, and is now sandbox"]}
gallery-renamed-variable:
  {lab: gallery, base: with-key, change: renamed-variable, result: failed,
   says: ["variable INSTANCE_ID of container gallery_web_1 no longer has a generated key"]}
