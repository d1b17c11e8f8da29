"""Reports the statements that PostgreSQL refuses while the clients ask their questions."""

from collections import Counter
from collections.abc import Iterator

import refusals
from asking import Asking
from place import Place


def logged() -> Iterator[tuple[str, str, str]]:
    """The place of the server, the error and the statement."""
    place = Place({"place": "", "seconds": 30})
    for process in place.servers("postgres", "postmaster"):
        for message, statement in refusals.logged(place, process) or []:
            yield place.home(process)[0], message, statement


def counts() -> dict[str, int]:
    return Counter(message for _, message, _ in logged())


def ask(asking: Asking) -> None:
    """In the base the whole log counts, and later only what this round has added to it."""
    is_base = "secondsHealthy" not in asking.request
    earlier = {} if is_base else asking.views[asking.place]["refusals"]
    now = counts()
    for (home, message), statement in {(home, message): sql for home, message, sql in logged()}.items():
        if now.get(message, 0) > earlier.get(message, 0):
            asking.answer("refusal", home or asking.place, f"refusal {message}", "refused", statement)
