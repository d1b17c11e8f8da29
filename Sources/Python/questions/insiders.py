"""The third step, on each machine: asks what its services can do, now that clients have used them."""

import access
import connections
import daemons
import lasting_programs
import logs
import open_databases
import refused_statements
from asking import Asking


def ask(asking: Asking) -> None:
    services = daemons.running()
    with asking.trying("database"):
        open_databases.ask(asking, services)
    if "refusals" in asking.views[asking.place]:
        with asking.trying("refusal"):
            refused_statements.ask(asking)
    if asking.round == "forms":
        with asking.trying("error"):
            logs.ask(asking, services)
    if asking.round != "clients":
        return
    # This forks, so it comes before any thread.
    with asking.trying("access"):
        access.ask(asking, services)
    with asking.trying("error"):
        logs.ask(asking, services)
    with asking.trying("port"):
        connections.ask_other_machines(asking)
    with asking.trying("program"):
        lasting_programs.ask(asking)
