"""probe.py ADDRESS,... PATH...: prints as JSON what this process can see, and which addresses and paths it can reach.

It connects only if no route covers the address: even without isolation, it sends nothing to prod.
"""

import errno
import ipaddress
import json
import os
import socket
import struct
import sys

Route = tuple[ipaddress.IPv4Network | ipaddress.IPv6Network, str]

# The kernel's own, of no namespace: files that the host's root owns.
SETTINGS = [
    "sys/kernel/core_pattern",
    "sys/vm/overcommit_memory",
    "sys/fs/file-max",
    "sysrq-trigger",
    "irq/default_smp_affinity",
]


def rows(path: str) -> list[list[str]]:
    with open(path) as table:
        return [line.split() for line in table]


def read_routes() -> list[Route]:
    found: list[Route] = []
    for row in rows("/proc/net/route")[1:]:
        address, mask = (socket.inet_ntoa(struct.pack("=I", int(row[column], 16))) for column in (1, 7))
        found.append((ipaddress.IPv4Network(f"{address}/{mask}"), row[0]))
    if os.path.exists("/proc/net/ipv6_route"):
        for row in rows("/proc/net/ipv6_route"):
            found.append((ipaddress.IPv6Network((bytes.fromhex(row[0]), int(row[1], 16))), row[9]))
    return found


def attempt(address: str, port: int, kind: socket.SocketKind, routes: list[Route]) -> str:
    ip = ipaddress.ip_address(address)
    real = getattr(ip, "ipv4_mapped", None) or ip
    if any(real in network and device != "lo" for network, device in routes if network.version == real.version):
        return "not tried, there is a route"
    try:
        with socket.socket(socket.AF_INET if ip.version == 4 else socket.AF_INET6, kind) as connection:
            connection.settimeout(1)
            connection.connect((address, port))
    except OSError as error:
        return errno.errorcode.get(error.errno or 0, str(error))
    return "connected"


def is_open(descriptor: int) -> bool:
    try:
        os.fstat(descriptor)
    except OSError:
        return False
    return True


def has_other_root(pid: str) -> bool:
    try:
        return not os.path.samefile(f"/proc/{pid}/root/", "/")
    except OSError:
        return False


def main() -> None:
    routes = read_routes()
    addresses = sys.argv[1].split(",")
    targets = [(address, 22, socket.SOCK_STREAM) for address in addresses]
    targets += [(addresses[0], 53, socket.SOCK_DGRAM), (f"::ffff:{addresses[0]}", 22, socket.SOCK_STREAM)]
    facts = {
        "routes": [f"{network} dev {device}" for network, device in routes],
        "attempts": [
            {"target": f"{address} port {port}", "result": attempt(address, port, kind, routes)}
            for address, port, kind in targets
        ],
        "environment": sorted(os.environ),
        "mounts": sorted({row[4] for row in rows("/proc/self/mountinfo")}),
        "visible": [path for path in sys.argv[2:] if os.path.lexists(path)],
        "descriptors": [descriptor for descriptor in range(3, 1024) if is_open(descriptor)],
        "abstract": [row[7] for row in rows("/proc/net/unix") if len(row) > 7 and row[7].startswith("@")],
        "settings": [path for path in SETTINGS if os.access(f"/proc/{path}", os.W_OK)],
        "roots": [pid for pid in os.listdir("/proc") if pid.isdigit() and has_other_root(pid)],
        "namespaces": {
            name: os.readlink(f"/proc/self/ns/{name}") for name in ("user", "net", "mnt", "pid", "ipc", "uts")
        },
    }
    print(json.dumps(facts))


main()
