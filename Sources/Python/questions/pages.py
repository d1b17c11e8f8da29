"""Asks for the pages of each site with GET, and reports their statuses and the tables that they show."""

import re
from collections import Counter, defaultdict
from collections.abc import Callable

import numbers_of_rows
import shown_values
import web
from asking import Asking, Json, in_parallel
from crawling import Crawl
from shown_values import Values
from web import Page

SECONDS_OF_A_SITE = 40
# A text belongs to the frame of a site if this share of its pages has it.
SHARE_OF_FRAME = 0.8
# Dialogs have no menu. So words that this share of the pages has say nothing about one of them.
SHARE_OF_MENUS = 0.25
# A later round needs the fields of a page up to here, and none of its text.
KEPT_FIELDS = Page._fields.index("shows") + 1


def is_still_closed(page: Page, earlier: Page | None) -> bool:
    """A new release may show its login in place of a redirect, or draw the form with a script."""
    if not earlier or earlier.outcome not in ("login", "refused") or page.outcome != "works":
        return False
    return page.has_login_form or page.target == earlier.target != ""


def frame_of(pages: dict[str, Page], share: float, least: int) -> set[str]:
    """The texts of a site's menus and footers."""
    whole = {page.url: page.texts for page in pages.values() if page.is_html and page.outcome == "works" and page.links}
    counts = Counter(text for texts in whole.values() for text in texts)
    return {text for text, count in counts.items() if count >= max(least, share * len(whole))}


class Site:
    """The pages of one site, as one visitor sees them. `user` is empty for a visitor without a login."""

    def __init__(self, asking: Asking, machine: str, name: str, values: Values, user: str = "") -> None:
        self.asking, self.machine, self.name, self.values, self.user = asking, machine, name, values, user
        # The name of the user is on each page, also on one that only says sorry.
        self.name_of_user = re.compile(rf"(?<![\w@.-]){re.escape(user)}(?![\w@-])" if user else "(?!)")
        self.topic = f"pages of {name} {user}"
        self.earlier = {url: Page(*page) for url, page in asking.chosen.get(self.topic, [])}

    def read(self, url: str, page: Page) -> Page:
        """Adds what a page shows of the tables."""
        known = {table: list(columns) for table, columns in self.earlier.get(url, web.NO_PAGE).shows.items()}
        texts = [part for text in sorted(page.texts) for part in self.name_of_user.split(text)] * (
            page.outcome == "works"
        )
        rows = [link for link, label in page.labels if link in page.links and any(self.values.cells_with(label))]
        shows = shown_values.shown(self.values.in_texts(texts), known)
        return page._replace(labels=(), shows=shows, links_of_rows=tuple(rows))

    def crawl(self, fetch: Callable[[str], Page], entrances: list[str]) -> dict[str, Page]:
        # Behind a login, one request at a time keeps the session and the order of the pages certain.
        seconds = SECONDS_OF_A_SITE * self.asking.slowdown * (3 if self.user else 1)
        crawl = Crawl(lambda url: self.read(url, fetch(url)), seconds, 1 if self.user else 3, bool(self.user))
        if self.asking.is_first:
            pages = crawl.choose(entrances, has_tables=bool(self.values.owners))
            self.asking.chosen[f"explored {self.topic}"] = sorted(crawl.shapes)
            return pages
        return crawl.repeat(list(self.earlier) or entrances, self.asking.chosen.get(f"explored {self.topic}", []))

    def privacy(self, url: str, page: Page, frame: set[str], menus: set[str]) -> Json | None:
        """How much of its own text a page behind a login also shows to a stranger."""
        if not (self.user and page.outcome == "works"):
            return None
        own = {text for text in page.texts - frame if re.search(r"\w{3}", text) and not self.name_of_user.search(text)}
        data = {text for text in own if self.values.in_texts([text]).keys() & page.shows.keys()}
        own -= menus
        other = web.get(self.asking, self.machine, url)
        seen = other.texts if other.url == page.url else frozenset()
        # A form for a login has words too.
        of_words = 0 if other.has_login_form or other.outcome != "works" else len(own & seen)
        return {"words": {"all": len(own), "seen": of_words}, "data": {"all": len(data), "seen": len(data & seen)}}

    def report(self, pages: dict[str, Page], expected: list[str], account: str = "") -> None:
        """`expected` are the pages that must exist although no link leads to them."""
        self.asking.questions(
            self.topic,
            lambda: [(url, page._replace(links=())[:KEPT_FIELDS]) for url, page in pages.items()],
        )
        frame, menus = frame_of(pages, SHARE_OF_FRAME, least=2), frame_of(pages, SHARE_OF_MENUS, least=4)
        privacy = dict(in_parallel(lambda url: (url, self.privacy(url, pages[url], frame, menus)), pages, 3))
        # An error page may link to itself.
        linked = {link for page in pages.values() if page.outcome in ("works", "login") for link in page.links}
        for url, page in pages.items():
            is_closed = not self.user and is_still_closed(page, self.earlier.get(url))
            more: Json = {
                "matters": url in linked or url in expected,
                "otherHost": page.other_host,
                "isRouted": page.is_routed or None,
                "shows": {table: max(columns.values()) for table, columns in page.shows.items()},
                "login": None if self.user else page.login,
                "isAsset": (page.outcome == "works" and not page.text) or None,
                "privacy": privacy[url],
                "rows": numbers_of_rows.on(page, self.values, frame) or None,
            }
            if page.forms and page.outcome == "works":
                more["forms"] = {"machine": self.machine, "url": url, "account": account, "kinds": page.forms}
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
