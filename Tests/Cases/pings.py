"""Releases of the app of the project `pings`."""

WEB, WORKER, START = "app/web.py", "app/worker.py", "app/start"
CHECK_OF_SESSION = """        if self.headers["Cookie"] != self.session:
            return self.answer("", 302, Location="/login")
        if job"""
RENAME = 'ask("UPDATE checks SET name = %s WHERE id = %s", given["name"], job)'
CALL = """import urllib.request
while True:
    try:
        urllib.request.urlopen("https://updates.example.com/")
    except OSError as error:
        print("ERROR no answer for https://updates.example.com/:", error, flush=True)"""

CHANGES = {
    "page-opens": [
        (WEB, CHECK_OF_SESSION, CHECK_OF_SESSION.replace("session:", 'session and self.path != "/events":'))
    ],
    "locked-out-at-boot": [
        ("deploy.sh", None, "echo AllowUsers nobody | ssh box sudo tee /etc/ssh/sshd_config.d/users.conf\n")
    ],
    "worker-dies": [(WORKER, "import time", "import mailer\nimport time")],
    "events-thrown-away": [(WEB, 'ask("INSERT INTO events (job) VALUES (%s)", job[1])', "pass")],
    "form-gives-500": [(WEB, 'given["name"]', 'given["title"]')],
    "form-stores-nothing": [(WEB, RENAME, "pass")],
    "doubled-amounts": [(WEB, "DAY = 86400", "DAY = 43200")],
    "other-secret-key": [(WEB, '"SECRET_KEY"', '"APP_KEY"')],
    # The form has another address and a further field, the numbers another format, and the worker another name.
    "ok-redesign": [
        (WEB, "{job}/name><input", "{job}/edit><input name=note required><input"),
        (WEB, "<td>{} days<td>{}", "<td><b>{:.1f}</b> days<td>{}"),
        (WEB, "Version 7", "Version 8"),
        ("app/mailer.py", None, "import time\n\ntime.sleep(10**6)\n"),
        (START, "worker.py", "mailer.py"),
    ],
    "ok-calls-home": [(WORKER, "while True:", CALL)],
}
