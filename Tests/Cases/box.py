"""Changes of the lab `box`."""

CHANGES = {
    "short-life": [("settings.yml", "lifetime: 0", "lifetime: 15")],
    "memory-limit": [("settings.yml", "most: infinity", "most: 6M")],
    "deletes-note": [("site.yml", None, "    - ansible.builtin.shell: rm /srv/notes/first\n")],
    "ok-new-file": [("site.yml", None, "    - ansible.builtin.copy: {content: hello, dest: /etc/greeting}\n")],
}
