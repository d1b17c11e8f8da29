"""kubelet_probe.py SECONDS: sends the probe on standard input as the kubelet does, and prints why it has failed.

It exits with 1 if the probe has failed, and with 2 if this program cannot send its kind.
"""

import http.client
import json
import socket
import ssl
import sys
from typing import Any
from urllib.parse import urljoin, urlsplit

Json = dict[str, Any]
MOST_REDIRECTS = 10


def get(url: str, headers: dict[str, str], seconds: float) -> http.client.HTTPResponse:
    parts = urlsplit(url)
    connection = http.client.HTTPConnection(parts.netloc, timeout=seconds)
    if parts.scheme == "https":
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        connection = http.client.HTTPSConnection(parts.netloc, timeout=seconds, context=context)
    connection.request("GET", parts.path + (f"?{parts.query}" if parts.query else ""), headers=headers)
    return connection.getresponse()


def http_error(probe: Json, seconds: float) -> str | None:
    host = f"[{probe['host']}]" if ":" in probe["host"] else probe["host"]
    path = "/" + probe.get("path", "").removeprefix("/")
    url = f"{probe.get('scheme', 'HTTP').lower()}://{host}:{probe['port']}{path}"
    headers = {"User-Agent": "kube-probe/1", "Accept": "*/*"}
    headers |= {one["name"].title(): one["value"] for one in probe.get("httpHeaders", [])}
    for _ in range(MOST_REDIRECTS):
        response = get(url, headers, seconds)
        target = urljoin(url, response.getheader("Location", ""))
        is_redirect = response.status in (301, 302, 303, 307, 308) and response.getheader("Location")
        # A redirect to another host counts as a success.
        if not is_redirect or urlsplit(target).hostname != probe["host"]:
            return None if 200 <= response.status < 400 else f"GET {path} gives status {response.status}"
        url = target
    return f"GET {path} is redirected {MOST_REDIRECTS} times"


def error_of(probe: Json, seconds: float) -> str | None:
    if not isinstance(probe["port"], int):
        return f"the container has no port with the name {probe['port']}"
    try:
        if probe["kind"] == "httpGet":
            return http_error(probe, seconds)
        socket.create_connection((probe["host"], probe["port"]), seconds).close()
        return None
    except (OSError, http.client.HTTPException) as error:
        return f"port {probe['port']}: {str(getattr(error, 'strerror', None) or error).lower()}"


if __name__ == "__main__":
    probe = json.load(sys.stdin)
    if error := error_of(probe, float(sys.argv[1])):
        sys.exit(error)
    if probe["kind"] == "grpc":
        print("its port is open, but no client of gRPC is at hand", file=sys.stderr)
        sys.exit(2)
