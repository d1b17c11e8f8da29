import contextlib
import http.server

import psycopg2

QUERIES = {
    "/": "select sum(total) from invoices",
    "/customers": "select name, phone from customers order by id",
    "/invoices": "select i.id, c.name, total from invoices i join customers c on c.id = customer order by 1",
    "/admin/": "select name, fax from customers order by id",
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
            status, text = 200, MENU + "".join(f"<p>{row}</p>\n" for row in ask(query))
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
        self.answer("insert into invoices (customer, total) values (1, 10) returning id")


http.server.ThreadingHTTPServer(("127.0.0.1", 8000), Page).serve_forever()
