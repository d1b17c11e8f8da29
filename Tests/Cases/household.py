"""Upgrades and mistakes in the lab `household`, which has Gitea, Radicale, PostgreSQL, Redis and dnsmasq."""

MANIFEST = "drills/sandbox/profile.yml"
FIREWALL = """flush ruleset
table inet filter {
  chain input {
    type filter hook input priority 0; policy drop;
    iif lo accept
    ct state established,related accept
    ip protocol icmp accept
    tcp dport { 22, 53, 3000, 5232 } accept
  }
}
"""


def variable(name, old, new):
    return [("group_vars/all.yml", f"{name}: {old}", f"{name}: {new}")]


def tasks(*lines):
    return [("site.yml", "    # More tasks go here.\n", "".join(f"    - ansible.builtin.{one}\n" for one in lines))]


def in_gitea_unit(lines):
    return [("templates/gitea.service", "Restart=always", f"Restart=always\n{lines}")]


NEW_GITEA = variable("gitea_version", "1.25.4", "1.25.5")

CHANGES = {
    "gitea": NEW_GITEA,
    "radicale": variable("radicale_version", "3.1.9", "3.5.10"),
    "postgres": [
        *variable("postgres_version", 13, 15),
        (MANIFEST, "@13-main on", "@15-main on"),
        (MANIFEST, "@13-main", "@15-main"),
    ],
    "gitea-slow": NEW_GITEA
    + in_gitea_unit('ExecStartPre=/bin/sh -c "test -e migrated || { sleep 45; touch migrated; }"'),
    "new-secret": variable(
        "gitea_secret", "made-up-key-of-the-first-day", "\"{{ lookup('password', '/dev/null chars=ascii_letters') }}\""
    ),
    "default-path": [("templates/app.ini", "PATH = /var/lib/gitea/data/forge.db\n", "")],
    "new-user": [
        *variable("radicale_user", "radicale", "calendar"),
        *tasks("user: {name: calendar, system: true, create_home: false}"),
    ],
    "read-only": in_gitea_unit("ProtectSystem=strict\nPrivateTmp=true\nReadWritePaths=/var/lib/gitea"),
    "hardened": in_gitea_unit("ProtectSystem=strict\nPrivateTmp=true\nReadWritePaths=/var/lib/gitea /srv/git"),
    "no-udp": [
        ("files/nftables.conf", None, FIREWALL),
        *tasks(
            'copy: {src: nftables.conf, dest: /etc/, mode: "0644"}',
            "systemd: {name: nftables, state: restarted, enabled: true}",
        ),
    ],
    "old-job-path": tasks("command: {cmd: mv /opt/reminders-1 /opt/reminders-2, creates: /opt/reminders-2}"),
}
