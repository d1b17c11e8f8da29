"""The only step for `drillctl init`, on the operator's side: finds the forms at which a visitor can log in."""

import re

import sessions
import web
from asking import Asking, in_parallel
from web import Page

# The lab stays in use, so only those links of a front page are followed that are likely to lead to a login.
TO_A_LOGIN = re.compile(r"(?i)log.?in|sign.?in|auth|admin|account|session")
MOST_LINKS = 5


def ask_site(asking: Asking, url: str) -> None:
    machine = sessions.machine_of(asking, url)

    def get(link: str) -> tuple[str, Page]:
        return link, web.get(asking, machine, link)

    found = [get(url)]
    if not found[0][1].login:
        likely = [link for link, label in found[0][1].labels if TO_A_LOGIN.search(f"{link.split('/', 3)[3]} {label}")]
        found = list(map(get, list(dict.fromkeys(likely))[:MOST_LINKS]))
    for link, page in found:
        if page.login in ("form", "basic"):
            door = (page.url if page.target else link).partition("?")[0]
            asking.answer("page", web.port_of(machine, url), f"page {door}", "login", login=page.login)


def ask(asking: Asking) -> None:
    in_parallel(lambda url: ask_site(asking, web.normal(url)), asking.request["urls"])
