"""Follows the links of each site with GET, as a visitor without a login does, and reports the statuses."""

import contextlib
import http.client
import ssl
import time
from collections import defaultdict
from html.parser import HTMLParser
from typing import NamedTuple
from urllib.parse import quote, urljoin, urlsplit

from asking import TOO_LATE, Asking, Port, in_parallel, in_words

# docs/reference/changes.md states these.
MOST_PAGES, MOST_NEW_PAGES = 40, 10
MOST_REDIRECTS, MOST_BYTES = 5, 1 << 19
# A site that hangs must not cost the timeout of each of its pages.
SECONDS_OF_A_PAGE, SECONDS_OF_A_SITE = 10, 40
USUAL_PORTS = {"http": 80, "https": 443}
# A proxy says with these that its app has not answered.
NOT_UP = (502, 503, 504)
# The Traefik of the built-in bases sets this header if a route has taken the request.
ROUTED = "X-Routed-By"

# Certificates have a question of their own.
ANY_CERTIFICATE = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
ANY_CERTIFICATE.check_hostname = False
ANY_CERTIFICATE.verify_mode = ssl.CERT_NONE


class Page(NamedTuple):
    outcome: str
    said: str
    links: tuple[str, ...] = ()
    has_login_form: bool = False
    # The path at which its redirects have ended; empty if that is its own.
    target: str = ""
    # The other host to which it redirects.
    other_host: str | None = None
    is_routed: bool = False


class Document(HTMLParser):
    """The links of a page to its own site."""

    def __init__(self, url: str, text: str) -> None:
        super().__init__()
        self.url = self.base = url
        self.links: list[str] = []
        self.has_login_form = False
        # The parser asserts on some broken declarations.
        with contextlib.suppress(AssertionError):
            self.feed(text)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = dict(attrs)
        self.has_login_form |= tag == "input" and attributes.get("type") == "password"
        if target := attributes.get("href") or attributes.get("src"):
            with contextlib.suppress(ValueError):
                link = normal(urljoin(self.base, target.strip()))
                if tag == "base":
                    self.base = link
                elif site_of(link) == site_of(self.url):
                    self.links.append(link)


def normal(url: str) -> str:
    """The same address without its fragment, its login and its usual port."""
    parts = urlsplit(url)
    port = "" if parts.port in (None, USUAL_PORTS.get(parts.scheme)) else f":{parts.port}"
    target = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    return f"{parts.scheme}://{parts.hostname}{port}{quote(target, safe='%/?&=+:@,~!$()')}"


def site_of(url: str) -> str:
    return "/".join(url.split("/")[:3])


def port_of(machine: str, url: str) -> Port:
    parts = urlsplit(url)
    return Port(machine, parts.port or USUAL_PORTS[parts.scheme])


def request(asking: Asking, machine: str, url: str) -> tuple[int, http.client.HTTPMessage, str]:
    """The status, the headers, and the text if it is HTML."""
    parts = urlsplit(url)
    with contextlib.closing(http.client.HTTPConnection(parts.netloc)) as client:
        client.sock = asking.connect(port_of(machine, url))
        client.sock.settimeout(SECONDS_OF_A_PAGE * asking.slowdown)
        if parts.scheme == "https":
            client.sock = ANY_CERTIFICATE.wrap_socket(client.sock, server_hostname=parts.hostname)
        headers = {"Host": parts.netloc, "Accept": "text/html,*/*", "User-Agent": "recovery-drills"}
        client.request("GET", url.removeprefix(site_of(url)), headers=headers)
        with client.getresponse() as response:
            is_html = "html" in response.getheader("Content-Type", "")
            text = response.read(MOST_BYTES).decode(errors="replace") if is_html else ""
            return response.status, response.headers, text


def outcome_of(status: int, has_login_form: bool) -> str:
    if status == 401 or (status == 403 and has_login_form):
        return "login"
    if status in NOT_UP:
        return "silent"
    known = {403: "refused", 404: "missing", 410: "missing", 429: "limited"}
    return known.get(status, "works" if status < 400 else "broken")


def page_at(url: str, first_url: str, status: int, text: str) -> Page:
    document = Document(url, text)
    path = urlsplit(url).path
    target = "" if path.rstrip("/") == urlsplit(first_url).path.rstrip("/") else path
    outcome = outcome_of(status, document.has_login_form)
    page = Page(outcome, f"status {status}", tuple(dict.fromkeys(document.links)), document.has_login_form, target)
    if outcome == "works" and target and page.has_login_form:
        return page._replace(outcome="login", said="a redirect to a login")
    return page


def get(asking: Asking, machine: str, first_url: str) -> Page:
    """Follows redirects as long as they stay with the same name."""
    url = first_url
    for _ in range(MOST_REDIRECTS):
        try:
            status, headers, text = request(asking, machine, url)
            location = headers.get("Location") if status // 100 == 3 else None
            target = normal(urljoin(url, location or ""))
        except (OSError, ValueError, http.client.HTTPException) as error:
            return Page("silent", in_words(error))
        if location is None:
            return page_at(url, first_url, status, text)._replace(is_routed=ROUTED in headers)
        parts = urlsplit(target)
        if parts.hostname != urlsplit(url).hostname or parts.scheme not in USUAL_PORTS:
            # A single sign-on gets the way back as a parameter.
            is_login = parts.query not in ("", urlsplit(url).query)
            return Page("login" if is_login else "works", f"a redirect to {parts.hostname}", other_host=parts.hostname)
        url = target
    return Page("broken", "redirects without an end")


def crawl(asking: Asking, machine: str, urls: list[str], most: int) -> dict[str, Page]:
    """Gets these pages, and then those that they link to, the nearest first."""
    deadline = time.monotonic() + SECONDS_OF_A_SITE * asking.slowdown

    def get_in_time(url: str) -> Page:
        return get(asking, machine, url) if time.monotonic() < deadline else Page("silent", TOO_LATE)

    pages: dict[str, Page] = {}
    while urls:
        pages |= dict(zip(urls, in_parallel(get_in_time, urls, most=3), strict=True))
        # The same page in another order or language would crowd out the others.
        asked = {url.partition("?")[0] for url in pages}
        links = dict.fromkeys(link for page in pages.values() for link in page.links if link not in pages)
        new_paths = {link.partition("?")[0]: link for link in links if link.partition("?")[0] not in asked}
        urls = list(new_paths.values() or links)[: max(0, most - len(pages))]
    return pages


def is_still_closed(page: Page, earlier: Page | None) -> bool:
    """A new release may show its login in place of a redirect, or draw the form with a script."""
    if not earlier or earlier.outcome not in ("login", "refused") or page.outcome != "works":
        return False
    return page.has_login_form or page.target == earlier.target != ""


def ask_site(asking: Asking, machine: str, site: str, entrances: list[str], routed: list[str]) -> None:
    topic = f"pages of {site}"
    earlier = {url: Page(*page) for url, page in asking.chosen.get(topic, [])}
    most = MOST_PAGES if asking.is_first else len(earlier) + MOST_NEW_PAGES
    pages = crawl(asking, machine, list(earlier) or entrances, most)
    asking.questions(topic, lambda: [(url, page._replace(links=())) for url, page in pages.items()])
    # An error page may link to itself.
    linked = {link for page in pages.values() if page.outcome in ("works", "login") for link in page.links}
    for url, page in pages.items():
        outcome = "login" if is_still_closed(page, earlier.get(url)) else page.outcome
        is_expected = url in linked or url in routed or url == f"{site}/"
        more = {"matters": is_expected, "otherHost": page.other_host, "isRouted": page.is_routed or None}
        asking.answer("page", port_of(machine, url), f"page {url}", outcome, page.said, **more)


def ask(asking: Asking, entrances: list[tuple[str, str]], routed: list[str]) -> None:
    sites = defaultdict(list)
    for machine, url in entrances:
        if machine in asking.views:
            sites[machine, site_of(url)].append(url)
    in_parallel(lambda site: ask_site(asking, site[0], site[1], sites[site], routed), sites, most=8)
