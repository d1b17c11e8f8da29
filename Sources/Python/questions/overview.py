"""The first step, on each machine: finds out what there is to ask."""

import contextlib
import glob
import os
import pwd
import re
import subprocess
import time
from collections.abc import Iterator
from typing import NamedTuple

import connections
import daemons
import keys
import logs
from asking import Asking, Json, Port
from daemons import Service

MAIL_ADDRESS = re.compile(r"[\w.+-]+@(?:[a-z0-9-]+\.)+[a-z]{2,}")
HOST_NAME = re.compile(r"(?<![\w.-])(?:[a-z0-9-]+\.)+[a-z]{2,}(?![\w-])")
OWNER_OF_A_RECORD = re.compile(r"(?m)^([a-z][\w-]*)\s+(?:\d+\s+)?(?:IN\s+)?(?:A|CNAME)\s")
# Debian gives the users of programs other numbers.
PEOPLE = range(1000, 60000)
DHCP_CLIENTS = (68, 546)


class Socket(NamedTuple):
    transport: str
    number: int
    is_local: bool
    # Empty if the kernel itself listens.
    program: str
    service: Service | None

    @property
    def owner(self) -> str:
        return self.service.name if self.service and not self.program.startswith("docker") else self.program


def hints(number: int, program: str, service: Service | None) -> Json:
    """The names in the settings of a listener. They are only guesses, and those count that the base answers."""
    import sites

    texts = daemons.texts_at(["/etc/mailname", "/etc/hosts"])
    if service:
        texts = {"": service.read("cmdline")} | service.settings | service.settings_of_package() | texts
    of_sites = sites.settings(str(number), program, service.name if service else "")
    text = "\n".join([*texts.values(), of_sites])
    return {
        "sites": sorted(sites.declared_names(of_sites)),
        "paths": sorted(set(sites.PATH.findall(of_sites))),
        "names": list(dict.fromkeys(HOST_NAME.findall(text))),
        "labels": list(dict.fromkeys(OWNER_OF_A_RECORD.findall(text))),
        "recipients": list(dict.fromkeys(MAIL_ADDRESS.findall(text))),
    }


def sockets(services: list[Service]) -> Iterator[Socket]:
    by_process = {process.pid: service for service in services for process in service.processes}
    command = ["ss", "--no-header", "--listening", "--tcp", "--udp", "--numeric", "--processes"]
    for line in subprocess.check_output(command, text=True).splitlines():
        transport, _, _, _, local, *_ = line.split()
        address, _, digits = local.rpartition(":")
        program, pid = next(iter(re.findall(r'"(.*?)",pid=(\d+)', line)), ("", 0))
        yield Socket(transport, int(digits), address.startswith(("127.", "[::1]")), program, by_process.get(int(pid)))


def listeners(asking: Asking, listening: list[Socket]) -> dict[int, Json]:
    """The listening TCP ports, and that of DNS. The login has a check of its own, and sshd counts bad connections."""
    found: dict[int, Json] = {}
    for one in listening:
        is_ssh = one.program == "sshd" or one.number == connections.SSH
        if is_ssh or one.number >= connections.FIRST_RANDOM_PORT or is_only_udp(one):
            continue
        listener = found.setdefault(one.number, {"service": one.owner, "isLocal": True})
        if listener["isLocal"] and not one.is_local:
            listener["isLocal"] = False
            with contextlib.suppress(OSError):
                listener |= hints(one.number, one.program, one.service) if asking.is_first else {}
    return found


def is_only_udp(one: Socket) -> bool:
    return one.transport == "udp" and one.number != connections.DNS


def is_server(one: Socket) -> bool:
    """A client's UDP socket looks like a server's, but its high number is in no setting. WireGuard is in the kernel."""
    if one.number < connections.FIRST_RANDOM_PORT or not one.program:
        return one.number not in DHCP_CLIENTS
    texts = [one.service.read("cmdline"), *one.service.settings.values()] if one.service else []
    return one.program.startswith("docker-") or any(re.search(rf"\b{one.number}\b", text) for text in texts)


def name_udp_ports(asking: Asking, listening: list[Socket]) -> None:
    """UDP has no connection to try, so these are only named."""
    servers = {one.number: one for one in listening if is_only_udp(one) and not one.is_local and is_server(one)}
    for number, one in servers.items():
        asking.answer(
            "udp", Port(asking.place, number), f"UDP port {number}", "works", service=one.owner or "the kernel"
        )


def mailboxes() -> list[str]:
    with_mail = map(os.path.basename, sorted(glob.glob("/var/mail/*")))
    people = (user.pw_name for user in pwd.getpwall() if user.pw_uid in PEOPLE)
    return list(dict.fromkeys([*with_mail, *people]))


def prepare_for_change(asking: Asking, services: list[Service]) -> None:
    """After a recovery, the survey has compared all settings, so these questions are only for a change."""
    import database_clients
    import refused_statements
    import variables

    database_clients.begin(asking)
    asking.view["addresses"] = list(database_clients.addresses(services))
    asking.view["variables"] = variables.of_docker(services)
    with asking.trying("refusal"):
        asking.view["refusals"] = refused_statements.counts()


def ask(asking: Asking) -> None:
    services = daemons.running()
    if asking.request["asksForKeys"]:
        prepare_for_change(asking, services)
    if asking.round == "forms":
        asking.view |= {"logs": logs.sizes(services), "began": time.time()}
    if asking.round != "clients":
        return
    listening = list(sockets(services))
    name_udp_ports(asking, listening)
    asking.view |= {
        "listeners": listeners(asking, listening),
        "keys": keys.in_settings(services) if asking.request["asksForKeys"] else {},
        "logs": logs.sizes(services),
    }
    if asking.is_first:
        import chains

        asking.view["uses"] = connections.uses(asking)
        asking.view["mailboxes"] = mailboxes()
        asking.view["authorities"] = chains.authorities_in(["/etc", "/usr/local/share/ca-certificates"])
