"""serve.py COMMAND...: runs a command while two HTTPS servers on loopback serve the current folder.

They use cert.pem and key.pem. The one at $SERVER needs the token `secret`, and redirects /moved/ to the one at $OTHER,
which creates the file `leaked` if it gets any token.
"""

import os
import ssl
import subprocess
import sys
import threading
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path


class Forge(SimpleHTTPRequestHandler):
    def do_GET(self) -> None:
        if self.headers["Authorization"] != "token secret":
            self.send_error(404)
        elif self.path.startswith("/moved/"):
            self.send_response(302)
            self.send_header("Location", os.environ["OTHER"] + self.path.removeprefix("/moved"))
            self.send_header("Content-Length", "0")
            self.end_headers()
        else:
            super().do_GET()


class Other(SimpleHTTPRequestHandler):
    def do_GET(self) -> None:
        if "Authorization" in self.headers:
            Path("leaked").touch()
        super().do_GET()


def serve(handler: type[SimpleHTTPRequestHandler]) -> str:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("cert.pem", "key.pem")
    server = ThreadingHTTPServer(("127.0.0.1", 0), handler)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"https://127.0.0.1:{server.server_port}"


os.environ.update(SERVER=serve(Forge), OTHER=serve(Other))
sys.exit(subprocess.call(sys.argv[1:], timeout=120))
