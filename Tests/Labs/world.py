"""The world outside the sandbox, in its own network: a registry, a chart server and a sink for production."""

import hashlib
import io
import json
import socket
import ssl
import subprocess
import sys
import tarfile
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

LAB = Path(__file__).parents[1] / "Projects/factory"
PUBLIC = "203.0.113.10"
NAMES = ["charts.upstream.test", "registry.upstream.test", "other.upstream.test"]
OCI = "application/vnd.oci.image"
#: The layers of each image in the registry, as layers.sh names them.
IMAGES = {"busybox": ["busybox"], "database-tools": ["busybox", "database"], "large-ids": ["busybox", "large"]}


def shell(script, folder):
    return subprocess.run(["bash", "-euc", script], cwd=folder, check=True, stdout=subprocess.PIPE, text=True).stdout


def digest(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


class Blobs(dict):
    """The parts of OCI images, by digest."""

    def add(self, kind, data):
        data = data if isinstance(data, bytes) else json.dumps(data | {"mediaType": f"{OCI}.{kind}"}).encode()
        self[digest(data)] = data
        return {"mediaType": f"{OCI}.{kind}", "digest": digest(data), "size": len(data)}

    def image(self, folder, layers, **settings):
        """Adds an image for three platforms, as public ones are, and returns its index."""
        layers = [self.add("layer.v1.tar", (folder / f"{name}.tar").read_bytes()) for name in layers]
        files = {"type": "layers", "diff_ids": [layer["digest"] for layer in layers]}
        manifests = []
        for processor in ("386", "amd64", "arm64"):
            platform = {"os": "linux", "architecture": processor}
            own = self.add(
                "config.v1+json", platform | {"rootfs": files, "config": {"Cmd": ["httpd", "-f"]} | settings}
            )
            manifest = self.add("manifest.v1+json", {"schemaVersion": 2, "config": own, "layers": layers})
            manifests.append(manifest | {"platform": platform})
        return self.add("index.v1+json", {"schemaVersion": 2, "manifests": manifests})


def save_image(name, archive, folder, layers, **settings):
    """Writes what `docker save` does for an image of several platforms."""
    blobs = Blobs()
    named = blobs.image(folder, layers, **settings) | {"annotations": {"io.containerd.image.name": name}}
    files = {f"blobs/{key.replace(':', '/')}": data for key, data in blobs.items()}
    files["index.json"] = json.dumps({"schemaVersion": 2, "manifests": [named]}).encode()
    files["oci-layout"] = b'{"imageLayoutVersion": "1.0.0"}'
    archive.parent.mkdir(exist_ok=True)
    with tarfile.open(archive, "w") as tar:
        for file, data in files.items():
            entry = tarfile.TarInfo(file)
            entry.size = len(data)
            tar.addfile(entry, io.BytesIO(data))


class World:
    def __init__(self, folder, names=NAMES):
        self.folder = folder
        # A listed host that leads to production is among them.
        (folder / "hosts").write_text(
            f"{PUBLIC} {' '.join(names)}\n192.168.1.201 gitea.acme.test cdn.quay.io storage.vendor.test\n"
        )
        shell(
            f"""
            bash {LAB}/layers.sh && tar -czf keeper.tgz -C {LAB}/upstream keeper
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout key.pem -out ca.pem \
                -subj /CN=world -addext subjectAltName=DNS:{",DNS:".join(names)} 2>/dev/null
            touch requests.log sink.log
            """,
            folder,
        )
        command = ["unshare", "--net", "--mount", sys.executable, __file__]
        self.process = subprocess.Popen(command, cwd=folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        assert self.process.stdout.readline() == b"ready\n"

    def entering(self, folder):
        return ["nsenter", f"--target={self.process.pid}", "--net", "--mount", "env", f"--chdir={folder}"]

    def lines(self, log):
        return (self.folder / f"{log}.log").read_text().splitlines()

    def save_image(self, name, archive, layers=("busybox",), **settings):
        save_image(name, archive, self.folder, layers, **settings)


def note(log, line):
    with open(f"{log}.log", "a") as file:
        print(line, file=file)


class Upstream(BaseHTTPRequestHandler):
    """Serves the chart, and each image under any tag. The image `limited` has reached a limit of pulls."""

    def do_GET(self):
        note("requests", self.path)
        if self.path == "/v2/":
            self.send_response(200)
            return self.end_headers()
        *_, image, kind, name = f"//{self.path}".split("/")
        if image == "limited":
            self.send_response(429)
            self.send_header("Retry-After", "0")
            return self.end_headers()
        is_manifest = kind == "manifests"
        body = self.server.files.get(image if is_manifest and ":" not in name else name)
        if body is None:
            return self.send_error(404)
        self.send_response(200)
        self.send_header("Content-Type", json.loads(body)["mediaType"] if is_manifest else "application/octet-stream")
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Docker-Content-Digest", digest(body))
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(body)

    do_HEAD = do_GET

    def log_message(self, *_):
        pass


def upstream():
    blobs = Blobs()
    images = {name: blobs[blobs.image(Path.cwd(), layers)["digest"]] for name, layers in IMAGES.items()}
    chart = {"apiVersion": "v2", "name": "keeper", "version": "1.2.0", "urls": ["keeper-1.2.0.tgz"]}
    server = ThreadingHTTPServer((PUBLIC, 443), Upstream)
    server.files = {
        **blobs,
        **images,
        "index.yaml": json.dumps({"apiVersion": "v1", "entries": {"keeper": [chart]}}).encode(),
        "keeper-1.2.0.tgz": Path("keeper.tgz").read_bytes(),
    }
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("ca.pem", "key.pem")
    server.socket = context.wrap_socket(server.socket, server_side=True)
    return server


def sink(listener):
    while True:
        if listener.type == socket.SOCK_DGRAM:
            sender = listener.recvfrom(999)[1]
            note("sink", listener.getsockname())
            listener.sendto(b"this-is-prod", sender)
        else:
            connection = listener.accept()[0]
            note("sink", listener.getsockname())
            connection.sendall(b"HTTP/1.0 200 this-is-prod\r\n\r\n")
            OPEN.append(connection)


#: Closing a connection before its request was read would discard the answer.
OPEN = []


def serve():
    shell(
        f"""
        mount --bind hosts /etc/hosts
        ip link add eth0 type veth peer name prod && for link in lo eth0 prod; do ip link set $link up; done
        ip address add {PUBLIC}/32 dev lo && ip address add fd00:c9::201/128 dev lo nodad
        ip address add 192.168.1.201/24 dev prod && ip address add 192.168.1.202/24 dev prod
        ip route add 224.0.0.0/4 dev prod
        """,
        ".",
    )
    listeners = [socket.create_server(("192.168.1.201", port)) for port in (22, 80, 443, 3128, 5432, 9418)]
    listeners.append(socket.create_server(("192.168.1.202", 5432)))
    listeners.append(socket.create_server(("fd00:c9::201", 80), family=socket.AF_INET6))
    listeners.append(socket.create_server("\0prod-agent", family=socket.AF_UNIX))
    for place in (("192.168.1.201", 53), ("", 5353)):
        listeners.append(socket.socket(type=socket.SOCK_DGRAM))
        listeners[-1].bind(place)
    listeners[-1].setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton("224.0.0.251") + bytes(4))
    for listener in listeners:
        threading.Thread(target=sink, args=[listener], daemon=True).start()
    threading.Thread(target=upstream().serve_forever, daemon=True).start()
    print("ready", flush=True)
    # It ends with the tests, however they end.
    sys.stdin.read()


if __name__ == "__main__":
    serve()
