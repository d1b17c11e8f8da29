"""Asks a name server for the names in its own settings, over UDP and TCP.

No address is read, since it may change on purpose.
"""

from typing import Any

from asking import Asking, Port, debian_module, in_parallel, in_words

MOST_GUESSES, MOST_NAMES, MOST_ALIASES = 100, 20, 8


def reply(asking: Asking, port: Port, name: str, kind: str, transport: str) -> Any:
    """The query does not ask for recursion."""
    dns = debian_module("dns.query")
    send = dns.query.tcp if transport == "TCP" else dns.query.udp
    try:
        question = dns.message.make_query(name, kind, flags=0)
        return send(question, asking.addresses[port.machine], timeout=2 * asking.slowdown, port=port.number)
    except dns.exception.Timeout:
        raise TimeoutError from None
    except (dns.exception.DNSException, EOFError):
        raise OSError from None


def query(asking: Asking, port: Port, name: str, kind: str, transport: str = "UDP") -> tuple[str, str]:
    """The outcome and its words. An alias is followed for as long as this server knows the names."""
    dns = debian_module("dns.query")
    elsewhere = "works", "an alias of a name that another server has"
    for step in range(MOST_ALIASES):
        try:
            found = reply(asking, port, name, kind, transport)
        except OSError as error:
            return elsewhere if step else ("silent", in_words(error))
        records = {dns.rdatatype.to_text(one.rdtype): one[0] for one in found.answer}
        code, alias = found.rcode(), records.get("CNAME")
        if kind in records:
            return "works", "a record"
        if not alias and not step:
            return "missing", dns.rcode.to_text(code) if code else "no record"
        name = alias.target.to_text(omit_final_dot=True) if alias else name
        if code == dns.rcode.NXDOMAIN or (found.flags & dns.flags.AA and not alias):
            return "missing", f"an alias of {name}, which has no record"
        if not alias:
            return elsewhere
    return "missing", "aliases without an end"


def choose(asking: Asking, port: Port) -> list[tuple[str, str]]:
    def answered(names: list[str], kind: str) -> list[tuple[str, str]]:
        outcomes = in_parallel(lambda name: query(asking, port, name, kind)[0], names[:MOST_GUESSES])
        return [(name, kind) for name, outcome in zip(names, outcomes, strict=False) if outcome == "works"]

    listener = asking.listener(port)
    names = [name for name in listener.get("names", []) if not name.endswith(".arpa")]
    zones = [zone for zone, _ in answered(names, "SOA")]
    # Only the primary has the file of a zone.
    labels = [one for machine in asking.views for one in asking.listener(Port(machine, port.number)).get("labels", [])]
    in_zones = [f"{label}.{zone}" for zone in zones for label in labels]
    return (answered(zones, "MX") + answered(list(dict.fromkeys(in_zones + names)), "A"))[:MOST_NAMES]


def ask(asking: Asking, port: Port) -> None:
    def ask_one(question: tuple[str, str, str]) -> None:
        name, kind, transport = question
        asking.answer("name", port, f"name {name} ({kind} over {transport})", *query(asking, port, *question))

    chosen = asking.questions(f"names of {port.machine}", lambda: choose(asking, port))
    in_parallel(ask_one, [(name, kind, transport) for name, kind in chosen for transport in ("UDP", "TCP")], most=10)
