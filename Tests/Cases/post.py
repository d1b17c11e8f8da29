"""Changes of the lab `post`."""

from Tests.Cases.edits import tasks


def setting(line):
    return [("files/main.cf", "alias_maps =", f"{line}\nalias_maps =")]


def unit(name, text, state):
    return [
        (f"files/{name}.service", None, text),
        *tasks(
            f'copy: {{src: files/{name}.service, dest: /etc/systemd/system/, mode: "0644"}}',
            f"systemd: {{name: {name}, state: {state}, enabled: true, daemon_reload: true}}",
        ),
    ]


def site(name):
    return f'http://{name}.club.example {{\n  respond "{name}"\n}}\n'


CHANGES = {
    "new-package": [("site.yml", "dovecot-imapd]", "dovecot-imapd, tree]")],
    "misspelt-package": [("site.yml", "dovecot-imapd]", "dovecot-imapd, treee]")],
    "new-secret": setting("relayhost = {{ secret_relay }}"),
    "only-a-note": [("notes/switch.txt", "8 ports", "16 ports")],
    "file-placed-by-hand": [
        ("files/local.conf", "mail_location", "ssl_cert = </etc/ssl/by-hand/post.pem\nmail_location")
    ],
    "idle-unit": unit("idle", "[Service]\nExecStart=/bin/sleep 30\n[Install]\nWantedBy=multi-user.target\n", "started"),
    "caddy": [
        ("files/Caddyfile", None, site("www")),
        *tasks(
            "apt: {name: caddy}",
            'copy: {src: files/Caddyfile, dest: /etc/caddy/, mode: "0644"}',
            "systemd: {name: caddy, state: reloaded}",
        ),
    ],
    "caddy-text": [("files/Caddyfile", '"www"', '"welcome"')],
    "caddy-site": [("files/Caddyfile", site("www"), site("www") + site("blog"))],
    "larger-letters": setting("message_size_limit = 20480000"),
    "mail-refused": setting("virtual_alias_maps = hash:/etc/postfix/members"),
    "open-relay": setting("mynetworks = 0.0.0.0/0"),
    "mailbox-left-behind": [("files/local.conf", "mbox:~/mail:INBOX=/var/mail/%u", "maildir:~/Letters")],
    "long-outage": tasks("shell: systemctl stop dovecot; sleep 130; systemctl start dovecot"),
}
