"""Gets one page of a site, and reads its links and its text."""

import contextlib
import http.client
import json
import re
import ssl
import zlib
from html.parser import HTMLParser
from typing import Any, NamedTuple
from urllib.parse import quote, urljoin, urlsplit

from asking import Asking, Port, debian_module, in_words

MOST_REDIRECTS, MOST_BYTES = 5, 1 << 19
SECONDS_OF_A_PAGE = 10
READABLE = re.compile(r"html|json|text/(plain|csv)")
# A string or a number of JSON, or a field of a plain text.
FIELD = re.compile(r'"(?:[^"\\\n]|\\.)*"|[^",;\t\n{}\[\]]+')
NUMBER = re.compile(r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b(?=[a-f]*\d)[0-9a-f]{7,}\b|\d+")
USUAL_PORTS = {"http": 80, "https": 443}
# A proxy says with these that its app has not answered.
NOT_UP = (502, 503, 504)
# The Traefik of the built-in bases sets this header if a route has taken the request.
ROUTED = "X-Routed-By"
# A script may draw the form of a login, and then only its path shows what it is.
PATH_OF_A_LOGIN = re.compile(r"(?i)/(log.?in|sign.?in|auth)(\.\w+)?/?$")
# These words only spare the lab some damage. No link or form that is missed can change a verdict about data, since the
# visit comes after the last survey.
DESTROYS = re.compile(r"(?i)delete|remove|destroy|purge|reset")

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
    # How it asks for a login: `form`, `basic` or `other`.
    login: str | None = None
    # For each table that it shows, the number of values from each column.
    shows: dict[str, dict[str, int]] = {}
    # The address at which its redirects have ended.
    url: str = ""
    text: str = ""
    is_html: bool = False
    sets_cookie: bool = False
    # The links that a visitor can click, each with its text; and those whose text is a value of a table.
    labels: tuple[tuple[str, str], ...] = ()
    links_of_rows: tuple[str, ...] = ()
    # That of the last answer; 0 without one.
    status: int = 0
    is_redirected: bool = False
    # A checksum for each kind of form that posts something.
    forms: tuple[int, ...] = ()
    texts: frozenset[str] = frozenset()


NO_PAGE = Page("silent", "")


class Form(NamedTuple):
    content: bytes
    headers: dict[str, str]


class Visitor:
    """One without a login, who keeps no cookie."""

    def headers(self, url: str) -> dict[str, str]:
        return {}

    def receive(self, url: str, response: http.client.HTTPResponse) -> None:
        pass


STRANGER = Visitor()


class Document(HTMLParser):
    """The links of a page to its own site, and its texts."""

    def __init__(self, url: str, text: str, is_html: bool) -> None:
        super().__init__()
        self.url = self.base = url
        self.links: list[str] = []
        self.labels: list[tuple[str, str]] = []
        self.passwords = 0
        # The address and the names of the fields of each form that posts something.
        self.forms: list[list[str]] = []
        # What a visitor reads; and that with the values of fields, and with the data that a script would show.
        self.prose: list[str] = []
        self.texts: list[str] = []
        self.is_in_link = False
        self.code = ""
        # The parser asserts on some broken declarations.
        with contextlib.suppress(AssertionError):
            self.feed(text) if is_html else self.add_fields(text)

    def add_fields(self, text: str) -> None:
        for field in FIELD.findall(text):
            with contextlib.suppress(ValueError):
                self.texts.append(json.loads(field) if field[0] == '"' else field.strip(": "))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = dict(attrs)
        self.passwords += tag == "input" and attributes.get("type") == "password"
        self.code = tag if tag in ("script", "style") else ""
        if tag == "form" and (attributes.get("method") or "").lower() == "post":
            self.forms.append([attributes.get("action") or urlsplit(self.url).path])
        if self.forms and tag in ("input", "select", "textarea") and attributes.get("type") != "hidden":
            self.forms[-1].append(attributes.get("name") or "")
        if tag == "input" and attributes.get("type") != "hidden":
            self.texts.append(attributes.get("value") or "")
        if target := attributes.get("href") or attributes.get("src"):
            with contextlib.suppress(ValueError):
                link = normal(urljoin(self.base, target.strip()))
                if tag == "base":
                    self.base = link
                elif site_of(link) == site_of(self.url):
                    self.links.append(link)
                    self.labels += [(link, "")] * (tag in ("a", "frame", "iframe"))
                    self.is_in_link |= tag == "a"

    def handle_endtag(self, tag: str) -> None:
        self.is_in_link &= tag != "a"
        self.code = ""

    def handle_data(self, data: str) -> None:
        if self.code == "script" and data.lstrip().startswith(("{", "[")):
            self.add_fields(data)
        elif not self.code:
            self.prose.append(data)
            self.texts.append(data)
            if self.is_in_link:
                self.labels[-1] = self.labels[-1][0], f"{self.labels[-1][1]} {data}".strip()


def tree_of(page: Page) -> Any:
    html = debian_module("lxml.html").html
    return html.document_fromstring(f"<html>{page.text}".encode(), html.HTMLParser(encoding="utf-8"))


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


def request(
    asking: Asking, machine: str, url: str, visitor: Visitor = STRANGER, form: Form | None = None
) -> tuple[int, http.client.HTTPMessage, str]:
    """The status, the headers, and the content if it is text."""
    parts = urlsplit(url)
    with contextlib.closing(http.client.HTTPConnection(parts.netloc)) as client:
        client.sock = asking.connect(port_of(machine, url))
        client.sock.settimeout(SECONDS_OF_A_PAGE * asking.slowdown)
        if parts.scheme == "https":
            client.sock = ANY_CERTIFICATE.wrap_socket(client.sock, server_hostname=parts.hostname)
        headers = {"Host": parts.netloc, "Accept": "text/html,*/*", "User-Agent": "recovery-drills"}
        headers |= visitor.headers(url) | (form.headers if form else {})
        client.request("POST" if form else "GET", url.removeprefix(site_of(url)), form and form.content, headers)
        with client.getresponse() as response:
            visitor.receive(url, response)
            is_text = READABLE.search(response.getheader("Content-Type", ""))
            text = response.read(MOST_BYTES).decode(errors="replace") if is_text else ""
            return response.status, response.headers, text


def outcome_of(status: int, has_login_form: bool) -> str:
    if status == 401 or (status == 403 and has_login_form):
        return "login"
    if status in NOT_UP:
        return "silent"
    known = {403: "refused", 404: "missing", 410: "missing", 429: "limited"}
    return known.get(status, "works" if status < 400 else "broken")


def page_at(url: str, first_url: str, status: int, headers: http.client.HTTPMessage, text: str) -> Page:
    is_html = "html" in headers.get("Content-Type", "")
    document = Document(url, text, is_html)
    path = urlsplit(url).path
    target = "" if path.rstrip("/") == urlsplit(first_url).path.rstrip("/") else path
    outcome = outcome_of(status, document.passwords > 0)
    said = f"status {status}" + f" after a redirect to {target}" * bool(target)
    if outcome == "works" and target and (document.passwords or PATH_OF_A_LOGIN.search(target)):
        outcome, said = "login", f"a redirect to a login at {target}"
    is_basic = status == 401 and "basic" in " ".join(headers.get_all("WWW-Authenticate", [])).lower()
    # A form with two passwords makes an account.
    login = "basic" if is_basic else "form" if document.passwords == 1 else "other" if outcome == "login" else None
    return Page(outcome, said, tuple(dict.fromkeys(document.links)), document.passwords > 0, target)._replace(
        is_routed=ROUTED in headers,
        login=login,
        url=url,
        text=text,
        is_html=is_html,
        sets_cookie="Set-Cookie" in headers,
        labels=tuple(document.labels),
        status=status,
        forms=tuple(zlib.crc32(NUMBER.sub("", " ".join(form)).encode()) for form in document.forms),
        texts=frozenset(filter(None, map(str.strip, document.texts))),
    )


def get(asking: Asking, machine: str, first_url: str, visitor: Visitor = STRANGER, form: Form | None = None) -> Page:
    """Follows redirects as long as they stay with the same name. With a form, the first request posts it."""
    url = first_url
    for redirects in range(MOST_REDIRECTS):
        try:
            status, headers, text = request(asking, machine, url, visitor, form)
            location = headers.get("Location") if status // 100 == 3 else None
            target = normal(urljoin(url, location or ""))
        except (OSError, ValueError, http.client.HTTPException) as error:
            return Page("silent", in_words(error))
        if location is None:
            return page_at(url, first_url, status, headers, text)._replace(is_redirected=redirects > 0)
        parts = urlsplit(target)
        if parts.hostname != urlsplit(url).hostname or parts.scheme not in USUAL_PORTS:
            # A single sign-on gets the way back as a parameter.
            is_login = parts.query not in ("", urlsplit(url).query)
            page = Page("login" if is_login else "works", f"a redirect to {parts.hostname}", other_host=parts.hostname)
            return page._replace(login="other" if is_login else None, status=status)
        url, form = target, None
    return Page("broken", f"redirects without an end, the last one to {urlsplit(url).path}")
