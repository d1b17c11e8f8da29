"""Watches jobs that report to it. Only the address for those reports is open to strangers."""

import hmac
import html
import os
import re
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl

import psycopg2

KEY = os.environ.get("SECRET_KEY", "not set").encode()
DAY = 86400
LOGIN = "<form method=post action=/login><input name=user><input type=password name=word><button>Log in</button></form>"
FRAME = (
    "<title>Pings</title><nav><a href=/checks>Checks</a> <a href=/events>Events</a></nav>{}<footer>Version 7</footer>"
)


def ask(statement, *values):
    with psycopg2.connect("") as database, database.cursor() as cursor:
        cursor.execute(statement, values)
        rows = cursor.fetchall() if cursor.description else []
    database.close()
    return rows


def checks():
    rows = ask("SELECT id, name, seconds, (SELECT count(*) FROM events WHERE job = checks.id) FROM checks ORDER BY id")
    cells = "<tr><td><a href=/checks/{}>{}</a><td>{} days<td>{}"
    return "<table><tr><th>Name<th>Period<th>Events" + "".join(
        cells.format(job, html.escape(name), seconds // DAY, events) for job, name, seconds, events in rows
    )


def check(job):
    ((name, seconds),) = ask("SELECT name, seconds FROM checks WHERE id = %s", job)
    form = (
        f'<form method=post action=/checks/{job}/name><input name=name value="{html.escape(name)}"><button>Save</form>'
    )
    remove = f"<form method=post action=/checks/{job}/drop><button>Away with it</button></form>"
    return f"<h1>{html.escape(name)}</h1><dl><dt>Period<dd>{seconds // DAY} days</dl>{remove}{form}"


def events():
    rows = ask("SELECT DISTINCT name FROM events JOIN checks ON job = checks.id ORDER BY 1")
    return "<h1>Recent reports</h1><ul>" + "".join(f"<li>{html.escape(name)}" for (name,) in rows) + "</ul>"


class Site(BaseHTTPRequestHandler):
    session = "session=" + hmac.new(KEY, b"admin", "sha256").hexdigest()

    def answer(self, text, status=200, **headers):
        self.send_response(status)
        for name, value in {"Content-Type": "text/html", **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        if job := re.fullmatch(r"/ping/(\d+)", self.path):
            ask("INSERT INTO events (job) VALUES (%s)", job[1])
            return self.answer("OK")
        if self.path == "/login":
            return self.answer(LOGIN)
        if self.headers["Cookie"] != self.session:
            return self.answer("", 302, Location="/login")
        if job := re.fullmatch(r"/checks/(\d+)", self.path):
            return self.answer(FRAME.format(check(job[1])))
        self.answer(FRAME.format(events() if self.path == "/events" else checks()))

    def do_POST(self):
        try:
            self.take(dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode())))
        except Exception as error:
            self.log_message("%r", error)
            self.answer("Sorry", 500)

    def take(self, given):
        if self.path == "/login" and given == {"user": "admin", "word": "stand-in-for-admin"}:
            return self.answer("", 302, Location="/checks", **{"Set-Cookie": self.session})
        if self.headers["Cookie"] != self.session:
            return self.answer("", 302, Location="/login")
        _, _, job, deed = self.path.split("/")
        if deed == "drop":
            ask("DELETE FROM checks WHERE id = %s", job)
            return self.answer("", 302, Location="/checks")
        ask("UPDATE checks SET name = %s WHERE id = %s", given["name"], job)
        self.answer("", 302, Location=f"/checks/{job}")


ThreadingHTTPServer(("", 80), Site).serve_forever()
