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

LAB = Path(__file__).with_name("lab")
PUBLIC = "203.0.113.10"
NAMES = ["charts.upstream.test", "registry.upstream.test", "other.upstream.test"]
MANIFEST = "application/vnd.oci.image.manifest.v1+json"


def shell(script, folder):
    return subprocess.run(["bash", "-euc", script], cwd=folder, check=True, stdout=subprocess.PIPE, text=True).stdout


def digest(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


def configuration(folder, **settings):
    layers = {"type": "layers", "diff_ids": [digest((folder / "layer.tar").read_bytes())]}
    processor = shell("dpkg --print-architecture", folder).strip()
    settings |= {"Cmd": ["httpd", "-f"]}
    return json.dumps({"os": "linux", "architecture": processor, "rootfs": layers, "config": settings}).encode()


class World:
    def __init__(self, folder, names=NAMES):
        self.folder = folder
        # A listed host that leads to production is among them.
        (folder / "hosts").write_text(f"{PUBLIC} {' '.join(names)}\n192.168.1.201 gitea.acme.test cdn.quay.io\n")
        shell(
            f"""
            apt-get download -qq -o APT::Sandbox::User=root busybox-static && dpkg-deb --extract busybox*.deb package
            mkdir -p root/bin && mkdir -m 1777 root/tmp && cp "$(find package -path '*bin/busybox')" root/bin
            for name in $(root/bin/busybox --list | grep -vx busybox); do ln -s busybox "root/bin/$name"; done
            tar -cf layer.tar --mode=a+rX -C root . && tar -czf keeper.tgz -C {LAB}/upstream keeper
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

    def save_image(self, name, archive, **settings):
        """Writes what `docker save` would."""
        listing = [{"Config": "config.json", "RepoTags": [name], "Layers": ["layer.tar"]}]
        files = {"config.json": configuration(self.folder, **settings), "manifest.json": json.dumps(listing).encode()}
        archive.parent.mkdir(exist_ok=True)
        with tarfile.open(archive, "w") as tar:
            tar.add(self.folder / "layer.tar", "layer.tar")
            for file, data in files.items():
                entry = tarfile.TarInfo(file)
                entry.size = len(data)
                tar.addfile(entry, io.BytesIO(data))


def note(log, line):
    with open(f"{log}.log", "a") as file:
        print(line, file=file)


class Upstream(BaseHTTPRequestHandler):
    """Serves the chart, and busybox under any name and tag."""

    def do_GET(self):
        note("requests", self.path)
        is_manifest = "/manifests/" in self.path
        body = self.server.files.get("manifest" if is_manifest else self.path.rpartition("/")[2])
        if body is None:
            return self.send_error(404)
        self.send_response(200)
        self.send_header("Content-Type", MANIFEST if is_manifest else "application/octet-stream")
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Docker-Content-Digest", digest(body))
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(body)

    do_HEAD = do_GET

    def log_message(self, *_):
        pass


def upstream():
    def part(kind, data):
        return {"mediaType": f"application/vnd.oci.image.{kind}", "digest": digest(data), "size": len(data)}

    layer, settings = Path("layer.tar").read_bytes(), configuration(Path.cwd())
    parts = {"config": part("config.v1+json", settings), "layers": [part("layer.v1.tar", layer)]}
    chart = {"apiVersion": "v2", "name": "keeper", "version": "1.2.0", "urls": ["keeper-1.2.0.tgz"]}
    server = ThreadingHTTPServer((PUBLIC, 443), Upstream)
    server.files = {
        digest(layer): layer,
        digest(settings): settings,
        "manifest": json.dumps({"schemaVersion": 2, "mediaType": MANIFEST, **parts}).encode(),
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
        ip address add 192.168.1.201/24 dev prod && ip route add 224.0.0.0/4 dev prod
        """,
        ".",
    )
    listeners = [socket.create_server(("192.168.1.201", port)) for port in (22, 80, 443, 3128, 5432, 9418)]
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
