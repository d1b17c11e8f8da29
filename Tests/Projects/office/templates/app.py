import contextlib
import http.server
import os

import psycopg2

CUSTOMERS, TOTAL = "customers", "total"
QUERIES = {
    "/": f"select sum({TOTAL}) from invoices",
    "/customers": f"select name, phone from {CUSTOMERS} order by id",
    "/invoices": f"select i.id, c.name, {TOTAL} from invoices i join {CUSTOMERS} c on c.id = customer order by 1",
    "/admin/": f"select name, fax from {CUSTOMERS} order by id",
}
MENU = """<link rel="stylesheet" href="/static/books.css">
<a href="/customers">Customers</a> <a href="/invoices">Invoices</a>
<a href="/scans/1.pdf">Newest scan</a> <a href="/admin/">Admin</a>"""


def ask(query):
    with contextlib.closing(psycopg2.connect("")) as database, database:
        rows = database.cursor()
        rows.execute(query)
        return rows.fetchall()


class Page(http.server.BaseHTTPRequestHandler):
    def answer(self, query):
        try:
            scans = len(os.listdir("{{ scans }}"))
            status, text = 200, f"{MENU}<p>{scans} scans</p>" + "".join(f"<p>{row}</p>\n" for row in ask(query))
        except psycopg2.Error as error:
            self.log_error("%s", error)
            status, text = 500, "Sorry"
        self.send_response(status)
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        self.answer(QUERIES[self.path]) if self.path in QUERIES else self.send_error(404)

    def do_POST(self):
        self.answer(f"insert into invoices (customer, {TOTAL}) values (1, 10) returning id")


http.server.ThreadingHTTPServer(("127.0.0.1", 8000), Page).serve_forever()
