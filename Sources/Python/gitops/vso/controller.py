"""controller SETTINGS: the stand-in itself. It runs on pi1 as long as the lab does, and has no token of its own."""

import json
import sys
from contextlib import suppress
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

from ..kube import NODE, Failure, Kube, Object, dig
from ..project import digest
from .delivery import Delivery
from .sources import SECRET_KINDS, Source, Sources

PORT = 18200
#: A request for this path shortens the waits after errors.
HURRY = "/hurry"
CONDITIONS = ("SecretSynced", "Healthy", "Ready")


@dataclass
class Settings:
    #: The kinds for which no real operator is deployed.
    kinds: list[str]
    #: The Secrets that stand-ins.yml has.
    given: list[str]
    #: The operator's namespace in production, if it is known.
    home: str | None

    def covers(self, source: Source) -> bool:
        return source.item["kind"] in self.kinds and source.destination not in self.given


def has_templates(source: Source) -> bool:
    return bool(dig(source.spec, "destination", "transformation", "templates"))


class Controller:
    def __init__(self, kube: Kube, settings: Settings) -> None:
        self.kube, self.settings = kube, settings
        self.deliveries: dict[str, Delivery] = {}

    def advance(self, hurries: bool = False) -> Object:
        """Does what is due. Returns the errors, and a digest of each Secret that was delivered."""
        sources = Sources(self.kube, self.settings.home)
        wanted = {
            digest([one.item["metadata"]["uid"], one.spec, one.access, one.filters]): one
            for one in sources.usable
            if self.settings.covers(one) and not has_templates(one)
        }
        items = {item["metadata"]["uid"]: item for kind in SECRET_KINDS for item in sources.all(kind).values()}
        for ended in [self.deliveries.pop(key) for key in self.deliveries.keys() - wanted.keys()]:
            item = items.get(ended.source.item["metadata"]["uid"])
            ended.end(item)
            if item:
                self.show(item, "its settings have changed")
        for key, source in wanted.items():
            delivery = self.deliveries.setdefault(key, Delivery(self.kube, source))
            delivery.update(source)
            delivery.advance(hurries)
            self.show(source.item, delivery.error)
        return {
            "errors": [one.error for one in self.deliveries.values() if one.error],
            "delivered": {one.source.destination: one.delivered for one in self.deliveries.values() if one.delivered},
        }

    def show(self, item: Object, error: str) -> None:
        """A runbook may wait for these conditions."""
        conditions = [{"type": name, "status": str(not error), "message": error} for name in CONDITIONS]
        if dig(item, "status", "conditions") != conditions:
            item["status"] = {"conditions": conditions}
            self.kube.patch(item, {"status": item["status"]})


def serve(controller: Controller) -> None:
    """Advances each second, and for each request, whose answer is therefore never out of date."""

    class Report(BaseHTTPRequestHandler):
        timeout = 5

        def do_GET(self) -> None:
            report = json.dumps(controller.advance(hurries=self.path == HURRY))
            self.send_response_only(200)
            self.end_headers()
            self.wfile.write(report.encode())

    class Server(HTTPServer):
        timeout = 1

        def handle_timeout(self) -> None:
            # The tokens must outlast an outage of Kubernetes.
            with suppress(Failure):
                controller.advance()

    server = Server((NODE, PORT), Report)
    while True:
        server.handle_request()


if __name__ == "__main__":
    serve(Controller(Kube(), Settings(**json.loads(Path(sys.argv[1]).read_text()))))
