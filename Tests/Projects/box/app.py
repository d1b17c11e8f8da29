"""app.py LIFETIME: answers on port 8080, and dies after that many seconds, or after those in /run/lifetime.

The path /broken is found only while /run/broken exists, and hangs while /run/slow does.
"""

import os
import signal
import sys
import time
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import ThreadingTCPServer


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path != "/" and Path("/run/slow").exists():
            time.sleep(30)
        self.send_response(200 if self.path == "/" or Path("/run/broken").exists() else 404)
        self.end_headers()

    def log_message(self, *_):
        pass


def die(*_):
    print("the app is out of luck", flush=True)
    os._exit(137)


signal.signal(signal.SIGALRM, die)
signal.alarm(int(Path("/run/lifetime").read_text() if Path("/run/lifetime").exists() else sys.argv[1]))
ThreadingTCPServer.allow_reuse_address = True
ThreadingTCPServer(("", 8080), Handler).serve_forever()
