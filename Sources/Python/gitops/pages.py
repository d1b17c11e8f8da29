"""What guards each page, and whether all pods behind it give the same answer."""

import re
from dataclasses import dataclass

from . import ingress
from .routers import Routers

LOGIN = "login"
TOO_MANY_REQUESTS = 429


@dataclass
class Page:
    #: What it has answered, with one request for each of its pods.
    statuses: list[int]
    #: `LOGIN`, and the middlewares that guard it only in production.
    guards: list[str]


def ask(routers: Routers, url: str) -> Page | None:
    """None if no route takes it. The URL has no scheme."""
    host, path = re.split("(?=/)", url, maxsplit=1)
    router = routers.serving(host, path)
    # Traefik takes the pods in turn.
    answers = [ingress.answer(host, path) for _ in range(max(routers.server_count(router) if router else 0, 1))]
    if not (first := answers[0]):
        return None
    target = first.getheader("Location") or ""
    if target in (f"{path}/", f"https://{url}/"):
        first = ingress.answer(host, f"{path}/") or first
        target = first.getheader("Location") or ""
    is_closed = first.status in (401, 403, 407) or re.search(r"(?i)log[_-]?in|sign[_-]?in|auth(?!or\b)|\bsso\b", target)
    guards = [LOGIN] * bool(is_closed) + sorted(routers.guards(router) if router else [])
    return Page(sorted({one.status for one in answers if one} - {TOO_MANY_REQUESTS}), guards)


def faults(pages: dict[str, Page]) -> dict[str, str]:
    return {
        f"pods of {url}": f"{url} answers {' and '.join(map(str, page.statuses))} in turn, so its pods differ"
        for url, page in pages.items()
        if len(page.statuses) > 1
    }


def losses(guarded: dict[str, list[str]], pages: dict[str, Page], named: set[str]) -> dict[str, str]:
    """The pages that have lost a guard. `named` are those that still have a route of their own."""
    found = {}
    for url, page in pages.items():
        status = min(page.statuses, default=TOO_MANY_REQUESTS)
        is_removed = status == 404 and url not in named
        for guard in [] if is_removed else sorted({*guarded.get(url, [])} - {*page.guards}):
            if guard != LOGIN:
                found[f"{guard} of {url}"] = f"{url} has lost the middleware {guard}, which guards it in production"
            # Any redirect may lead to a login.
            elif status < 300 or status in (400, 404, 405):
                found[f"{guard} of {url}"] = f"{url} no longer asks for a login: it answers {status}"
    return found
