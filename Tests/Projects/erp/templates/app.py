"""An ERP that shows its form at every address, gives its errors with status 200, and deletes by a plain link."""

import secrets
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl

import psycopg2

IS_LOCKED = False
FORM = '<form method=post><input type=hidden name=token value="%s"><input name=user><input type=password name=password>'
tokens, sessions = set(), set()


def query(sql, *values):
    with closing(psycopg2.connect("")) as connection, connection, connection.cursor() as cursor:
        cursor.execute(sql, values)
        return cursor.fetchall()


def content(path, number):
    if path == "/invoices":
        rows = query("select id, ref from erp_invoices order by id limit 25")
        return "".join(f'<p><a href="/invoice?{row}">{ref}</a> <a href="/void?{row}">Void</a>' for row, ref in rows)
    if path == "/invoice":
        ((ref, total),) = query("select ref, net + tax from erp_invoices where id = %s", number)
        return f"<h1>Invoice {ref}</h1><p>{total}"
    if path == "/void":
        query("delete from erp_invoices where id = (select max(id) from erp_invoices) returning id")
    if path == "/customers":
        return "".join(f"<p>{name}" for (name,) in query("select name from erp_customers order by id limit 25"))
    return "Welcome"


class App(BaseHTTPRequestHandler):
    def answer(self, text, status=200, **headers):
        self.send_response(status)
        for name, value in (headers | {"Content-Type": "text/html"}).items():
            self.send_header(name.replace("_", "-"), value)
        self.end_headers()
        self.wfile.write(text.encode())

    def form(self, words=""):
        tokens.add(token := secrets.token_hex())
        ((theme,),) = query("select value from erp_settings where name = 'theme'")
        self.answer(f'<body class="{theme}"><p>{words}</p>{FORM % token}<button>Enter</button></form>')

    def do_POST(self):
        given = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        login = "update erp_users set last_login = now() where login = %s and password = md5(%s) returning id"
        if given.get("token") not in tokens or not query(login, given.get("user"), given.get("password")):
            return self.form("Wrong user or password")
        sessions.add(cookie := f"session={secrets.token_hex()}")
        self.answer("", 303, Location="/", Set_Cookie=cookie)

    def do_GET(self):
        path, _, number = self.path.partition("?")
        if IS_LOCKED:
            return self.answer("", 302, Location="/install/index.php")
        if path == "/leave":
            sessions.discard(self.headers["Cookie"])
        if self.headers["Cookie"] not in sessions:
            return self.form()
        menu = " ".join(f'<a href="{to}">{title}</a>' for title, to in query("select title, path from erp_menus"))
        try:
            text = content(path, number)
        except Exception:
            text = "Sorry, a technical error has occurred."
        self.answer(f'<a href="/leave">Leave</a> {menu}<main>{text}</main>')

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("", 80), App).serve_forever()
