"""What all questions share: the request, the ports that they go to, and the answers that they report."""

import contextlib
import json
import socket
import sys
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple, TypeVar

Json = dict[str, Any]
Given = TypeVar("Given")
Result = TypeVar("Result")
TOO_LATE = "no answer in time"
DEBIAN_PACKAGES = "/usr/lib/python3/dist-packages"


class Port(NamedTuple):
    machine: str
    number: int


def debian_module(name: str) -> Any:
    """Imports a library of the host, as `import` does. Python runs here without its site packages."""
    if DEBIAN_PACKAGES not in sys.path:
        sys.path.append(DEBIAN_PACKAGES)
    return __import__(name)


def in_parallel(work: Callable[[Given], Result], things: Iterable[Given], most: int = 32) -> list[Result]:
    with ThreadPoolExecutor(most) as threads:
        return list(threads.map(work, things))


def in_words(error: Exception) -> str:
    """Why a client has got no answer."""
    if isinstance(error, TimeoutError):
        return TOO_LATE
    return str(getattr(error, "strerror", None) or "no valid answer").lower()


def lateness(words: str) -> Json:
    return {"isLate": True} if words == TOO_LATE else {}


class Asking:
    """One step in one place. `request` is a QuestionRequest."""

    def __init__(self, request: Json) -> None:
        self.request = request
        self.place: str = request["place"]
        self.round: str = request.get("round", "clients")
        self.addresses: dict[str, str] = request["addresses"]
        self.slowdown: int = request["slowdown"]
        # The first round in the base chooses the questions, and each later round asks the same ones.
        self.is_first = "chosen" not in request
        self.chosen: Json = json.loads(request.get("chosen", "{}"))
        # What the first step of this round has seen on each machine.
        self.views: dict[str, Json] = {machine: json.loads(view) for machine, view in request["views"].items()}
        self.view: Json = {}
        self.answers: list[Json] = []
        self.unasked: list[Json] = []
        # For each machine with a Traefik, the ways into its cluster.
        self.ways: Json = {}

    def questions(self, topic: str, choose: Callable[[], Iterable[Any]]) -> list[Any]:
        """The questions of the base on a topic. They are kept as JSON."""
        earlier = self.chosen.get(topic, [])
        if self.is_first or self.request.get("isNextBase"):
            self.chosen[topic] = list(choose())
        return list(self.chosen[topic] if self.is_first else earlier)

    def answer(self, kind: str, where: Port | str, name: str, outcome: str, said: str = "", **more: Any) -> None:
        """Reports an Answer, from a port or from a place."""
        place = {"place": where.machine, "port": where.number} if isinstance(where, Port) else {"place": where}
        answer = {"kind": kind, "name": name, "outcome": outcome, "said": said, "matters": True, "grants": []}
        self.answers.append(answer | place | lateness(said) | more)

    def admit(self, port: Port, deeds: list[str]) -> None:
        """Reports what a stranger can do at a port, in words such as `log in as root`."""
        self.answer("stranger", port, f"strangers on port {port.number}", "works" if deeds else "refused", grants=deeds)

    @contextlib.contextmanager
    def trying(self, kind: str, place: str | None = None) -> Iterator[None]:
        """Reports an error as questions that could not be asked. Its text is left out, since it could quote data."""
        try:
            yield
        except Exception as error:
            reason = in_words(error) if isinstance(error, OSError) else type(error).__name__
            self.unasked.append({"kind": kind, "place": place or self.place, "reason": reason} | lateness(reason))

    def connect(self, port: Port, seconds: float = 3) -> socket.socket:
        """No name is ever looked up, so a link or a setting cannot lead to anything but the lab's machines."""
        return socket.create_connection((self.addresses[port.machine], port.number), seconds * self.slowdown)

    def listener(self, port: Port) -> Json:
        """What its machine knows of a port; nothing if the port is only forwarded."""
        return dict(self.views[port.machine]["listeners"].get(str(port.number), {}))

    def reply(self) -> Json:
        texts = {"chosen": json.dumps(self.chosen), "view": json.dumps(self.view)}
        return {"answers": self.answers, "unasked": self.unasked, "ways": self.ways, **texts}
