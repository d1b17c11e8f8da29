"""The second step of the round behind the logins, on the operator's side: logs in, and asks for the pages there."""

import re
from urllib.parse import urlsplit

import pages
import web
from asking import Asking, Json, in_parallel
from logins import Refused, Session
from shown_values import Values
from web import Page

# A token belongs to one session, and a link that needs one does something.
ACTION = re.compile(r"(?i)[?&][^=&]*(token|csrf|nonce|sesskey)[^=&]*=|=[0-9a-z]{24,}")
LOGS_OUT = "the end of the session"


def acts(target: str) -> bool:
    return bool(ACTION.search(target) or web.DESTROYS.search(target))


def name_of(account: Json) -> str:
    return f"login at {web.normal(account['url'])} as {account['user']}"


def fetch(session: Session, url: str) -> Page:
    """Gets a page, and logs in again if the session has ended, before this request or because of it."""
    for _ in range(2):
        page = session.get(url)
        # A page for which the app knows its visitor is no form, no redirect and no error, and has links.
        is_plain = page.outcome == "works" and not (page.has_login_form or page.target or page.sets_cookie)
        if (is_plain and page.links) or page.outcome == "silent" or session.is_alive():
            links = tuple(link for link, _ in page.labels if not acts(link.split("/", 3)[3]))
            if page.outcome == "login":
                # The session lasts, so this is a page such as the one for a new password, or it is closed to this user.
                page = page._replace(outcome="refused")
            return page._replace(links=links)
        session.log_in()
    return Page("refused", LOGS_OUT)


def without_actions(found: dict[str, Page], entrances: list[str]) -> dict[str, Page]:
    """Leaves out the links that log out, and those that only lead back to another page, as after a deletion."""
    return {
        url: page
        for url, page in found.items()
        if url in entrances or not (page.said == LOGS_OUT or (page.url != url and page.url in found))
    }


def machine_of(asking: Asking, url: str) -> str:
    """A host of a route may be on any machine."""
    if machine := asking.request["names"].get(urlsplit(url).hostname):
        return str(machine)
    machines = sorted(asking.views or asking.addresses)
    serving = (one for one in machines if web.get(asking, one, url).outcome not in ("silent", "missing"))
    return next(serving, machines[0])


def ask_as(asking: Asking, account: Json, values: Values) -> None:
    url = web.normal(account["url"])
    session = Session(asking, machine_of(asking, url), account)
    port, name = web.port_of(session.machine, url), name_of(account)
    try:
        session.log_in()
        site = pages.Site(asking, session.machine, url, values, session.user)
        found = site.crawl(lambda link: fetch(session, link), [session.home])
    except Refused as error:
        asking.answer("login", port, name, error.outcome, str(error))
        return
    asking.answer("login", port, name, "works", "a session", login="basic" if session.is_basic else "form")
    site.report(without_actions(found, [session.home]) if asking.is_first else found, [session.home], name)


def ask(asking: Asking) -> None:
    values = Values(asking.request.get("tables", []))
    in_parallel(lambda account: ask_as(asking, account, values), asking.request["accounts"])
