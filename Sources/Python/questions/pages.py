"""Asks for the pages of each site with GET, and reports their statuses and the tables that they show."""

import re
from collections import defaultdict
from collections.abc import Callable

import shown_values
import web
from asking import Asking, in_parallel
from crawling import Crawl
from shown_values import Values
from web import Page

SECONDS_OF_A_SITE = 40


def is_still_closed(page: Page, earlier: Page | None) -> bool:
    """A new release may show its login in place of a redirect, or draw the form with a script."""
    if not earlier or earlier.outcome not in ("login", "refused") or page.outcome != "works":
        return False
    return page.has_login_form or page.target == earlier.target != ""


class Site:
    """The pages of one site, as one visitor sees them. `user` is empty for a visitor without a login."""

    def __init__(self, asking: Asking, machine: str, name: str, values: Values, user: str = "") -> None:
        self.asking, self.machine, self.name, self.values, self.user = asking, machine, name, values, user
        self.topic = f"pages of {name} {user}"
        self.earlier = {url: Page(*page) for url, page in asking.chosen.get(self.topic, [])}

    def read(self, url: str, page: Page) -> Page:
        """Replaces a page's text by what it shows of the tables."""
        document = web.Document(url, page.text, page.is_html)
        known = {table: list(columns) for table, columns in self.earlier.get(url, web.NO_PAGE).shows.items()}
        # The name of the user is on each page, also on one that only says sorry.
        user = re.compile(rf"(?<![\w@.-]){re.escape(self.user)}(?![\w@-])" if self.user else "(?!)")
        texts = [part for text in document.texts for part in user.split(text)] * (page.outcome == "works")
        rows = [link for link, label in page.labels if link in page.links and any(self.values.owners_of(label))]
        shows = shown_values.shown(self.values.in_texts(texts), known)
        return page._replace(text="", labels=(), shows=shows, links_of_rows=tuple(rows))

    def crawl(self, fetch: Callable[[str], Page], entrances: list[str]) -> dict[str, Page]:
        # Behind a login, one request at a time keeps the session and the order of the pages certain.
        seconds = SECONDS_OF_A_SITE * self.asking.slowdown * (3 if self.user else 1)
        crawl = Crawl(lambda url: self.read(url, fetch(url)), seconds, 1 if self.user else 3, bool(self.user))
        if self.asking.is_first:
            pages = crawl.choose(entrances, has_tables=bool(self.values.owners))
            self.asking.chosen[f"explored {self.topic}"] = sorted(crawl.shapes)
            return pages
        return crawl.repeat(list(self.earlier) or entrances, self.asking.chosen.get(f"explored {self.topic}", []))

    def report(self, pages: dict[str, Page], expected: list[str]) -> None:
        """`expected` are the pages that must exist although no link leads to them."""
        self.asking.questions(
            self.topic, lambda: [(url, page._replace(links=(), links_of_rows=())) for url, page in pages.items()]
        )
        # An error page may link to itself.
        linked = {link for page in pages.values() if page.outcome in ("works", "login") for link in page.links}
        for url, page in pages.items():
            is_closed = not self.user and is_still_closed(page, self.earlier.get(url))
            more = {
                "matters": url in linked or url in expected,
                "otherHost": page.other_host,
                "isRouted": page.is_routed or None,
                "shows": {table: max(columns.values()) for table, columns in page.shows.items()},
                "login": None if self.user else page.login,
            }
            name = f"page {url}" + f" as {self.user}" * bool(self.user)
            outcome = "login" if is_closed else page.outcome
            self.asking.answer("page", web.port_of(self.machine, url), name, outcome, page.said, **more)


def ask(asking: Asking, entrances: list[tuple[str, str]], routed: list[str]) -> None:
    sites = defaultdict(list)
    for machine, url in entrances:
        if machine in asking.views:
            sites[machine, web.site_of(url)].append(url)
    values = Values(asking.request.get("tables", []) if sites else [])

    def ask_site(place: tuple[str, str]) -> None:
        site = Site(asking, *place, values)
        pages = site.crawl(lambda url: web.get(asking, site.machine, url), sites[place])
        site.report(pages, [*routed, f"{site.name}/"])

    in_parallel(ask_site, sites, most=8)
