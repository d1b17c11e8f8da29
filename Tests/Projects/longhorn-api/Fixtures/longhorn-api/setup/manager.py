"""The two things that Longhorn's manager does to a deletion: it adds finalizers, and erases a replica's folder."""

import base64
import json
import shutil
import ssl
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.request import Request, urlopen


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        request = review.pop("request")
        review["response"] = {"uid": request["uid"], "allowed": True}
        if "deletionTimestamp" not in request["object"]["metadata"]:
            patch = json.dumps([{"op": "add", "path": "/metadata/finalizers", "value": ["longhorn.io"]}])
            review["response"] |= {"patchType": "JSONPatch", "patch": base64.b64encode(patch.encode()).decode()}
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(review).encode())


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("server.crt", "server.key")
server = ThreadingHTTPServer(("127.0.0.1", 9502), Webhook)
server.socket = context.wrap_socket(server.socket, server_side=True)
threading.Thread(target=server.serve_forever, daemon=True).start()

# Without the API server this ends, and systemd starts it again.
# It begins at any version, since a watch from the newest one can time out while the API server waits for its cache.
watch = Request("https://node1:6443/apis/longhorn.io/v1beta2/replicas?watch&resourceVersion=0")
watch.add_header("Authorization", "Bearer " + Path("tokens.csv").read_text().split(",")[0])
for line in urlopen(watch, context=ssl.create_default_context(cafile="server.crt")):
    replica = json.loads(line)["object"]
    metadata, spec = replica["metadata"], replica["spec"]
    if "deletionTimestamp" in metadata and metadata.get("finalizers"):
        shutil.rmtree(Path(spec["diskPath"], "replicas", spec["dataDirectoryName"]), ignore_errors=True)
