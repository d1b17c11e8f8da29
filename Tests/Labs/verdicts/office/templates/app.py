import contextlib
import http.server
import os
import sys

import psycopg2


class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        with contextlib.closing(psycopg2.connect("")) as database:
            rows = database.cursor()
            rows.execute("select sum(total) from invoices")
            text = f"Books: {rows.fetchone()[0]} due, {len(os.listdir('{{ scans }}'))} scans\n"
        self.send_response(200)
        self.end_headers()
        self.wfile.write(text.encode())


http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Page).serve_forever()
