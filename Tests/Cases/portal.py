"""Changes of the lab `portal`."""

from Tests.Cases.edits import tasks

GITEA, MAIL = "templates/gitea.ini", "files/config.local.php"


def gitea(settings):
    return [(GITEA, "[log]\n", f"{settings}\n[log]\n")]


def mail(setting):
    return [(MAIL, "<?php\n", f"<?php\n{setting}\n")]


def restarting(unit, *lines):
    return tasks(*lines, f"systemd: {{name: {unit}, state: restarted}}")


CHANGES = {
    "gitea-upgrade": [("site.yml", "gitea_version: 1.25.4", "gitea_version: 1.25.5")],
    "gitea-title": [(GITEA, "RUN_USER = git", "APP_NAME = The family's forge\nRUN_USER = git")],
    "gitea-short-lists": gitea("[ui]\nISSUE_PAGING_NUM = 3\nFEED_PAGING_NUM = 5"),
    "gitea-no-sign-up": gitea("[service]\nDISABLE_REGISTRATION = true"),
    "gitea-cookie": gitea("[session]\nCOOKIE_NAME = forge"),
    "gitea-german": gitea("[i18n]\nLANGS = de-DE\nNAMES = Deutsch"),
    # A template of one's own replaces the list of issues, and no longer fits.
    "gitea-empty-template": restarting(
        "gitea",
        "copy: {content: Sorry, dest: /opt/issuelist.tmpl}",
        "shell: install -D /opt/issuelist.tmpl /var/lib/gitea/custom/templates/shared/issuelist.tmpl",
    ),
    "mail-long-lists": [(MAIL, "'10'", "'50'")],
    "mail-footer": mail("$CONF['footer_text'] = 'Ask Ann if you need help';"),
    "mail-german": mail("$CONF['default_language'] = 'de';"),
    "mail-memory": restarting(
        "apache2", "copy: {content: memory_limit = 256M, dest: /etc/php/8.2/apache2/conf.d/90.ini}"
    ),
    "mail-no-fetchmail": mail("$CONF['fetchmail'] = 'NO';"),
    # Only the lists read this table.
    "mail-wrong-table": mail("$CONF['database_tables']['mailbox'] = 'mailboxes';"),
}
