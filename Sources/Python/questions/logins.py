"""Logs in to a site, with HTTP's basic login or with a form, and keeps that session. It runs no script of a page."""

import base64
import http.client
import urllib.request
from http.cookiejar import CookieJar
from urllib.parse import quote_plus, urlsplit

import forms
import web
from asking import Asking, Json
from web import Page

MOST_LETTERS = 120


class Refused(Exception):
    """A login has failed, and the text says what was seen."""

    def __init__(self, said: str, page: Page) -> None:
        super().__init__(said)
        self.outcome = "silent" if page.outcome == "silent" else "refused"


def filled_form(page: Page, user: str, password: str) -> tuple[str, web.Form] | None:
    """The address and the content of the first form that asks for one password, with its hidden fields."""
    for form in forms.on(page):
        if len(passwords := form.of_kind("password")) == 1:
            before = form.fields[: form.fields.index(passwords[0])]
            for field in [one for one in before if one in form.of_kind("text", "email")][-1:]:
                field.value = user
            passwords[0].value = password
            return form.action, form.request()
    return None


def is_inside(page: Page) -> bool:
    return page.outcome == "works" and not page.has_login_form and not page.other_host


class Guest(web.Visitor):
    """A visitor who keeps his cookies, as a form needs."""

    def __init__(self, asking: Asking, machine: str, user: str = "") -> None:
        self.asking, self.machine, self.user = asking, machine, user
        self.cookies = CookieJar()

    def headers(self, url: str) -> dict[str, str]:
        request = urllib.request.Request(url)
        self.cookies.add_cookie_header(request)
        return dict(request.header_items())

    def receive(self, url: str, response: http.client.HTTPResponse) -> None:
        self.cookies.extract_cookies(response, urllib.request.Request(url))

    def get(self, url: str, form: web.Form | None = None) -> Page:
        return web.get(self.asking, self.machine, url, self, form)


class Session(Guest):
    """`account` is an entry of the manifest's `logins`."""

    def __init__(self, asking: Asking, machine: str, account: Json) -> None:
        super().__init__(asking, machine, account["user"])
        self.url, self.password = web.normal(account["url"]), account["password"]
        self.is_basic = False
        # The page that follows the login, and one that works only while the session lasts.
        self.home = self.proof = self.url

    def headers(self, url: str) -> dict[str, str]:
        login = base64.b64encode(f"{self.user}:{self.password}".encode()).decode()
        return super().headers(url) | ({"Authorization": f"Basic {login}"} if self.is_basic else {})

    def log_in(self) -> None:
        self.cookies.clear()
        self.is_basic = False
        door = self.get(self.url)
        form = filled_form(door, self.user, self.password) if door.has_login_form and door.login != "basic" else None
        if not form:
            # An app may take the basic login without asking for it, as Grafana does.
            self.is_basic = door.outcome in ("login", "refused")
            answer = self.get(self.url) if self.is_basic else door
            if self.is_basic and answer.outcome == "works":
                return
            if door.login == "basic":
                raise Refused(f"{answer.said} with the password", answer)
            raise Refused(f"{door.said}, and no form that posts a password", door)
        if urlsplit(form[0]).hostname != urlsplit(self.url).hostname:
            raise Refused(f"a form that goes to {urlsplit(form[0]).hostname}", door)
        answer = self.get(*form)
        # The answer to a form may be a page that GET does not give, or only say that the password is wrong.
        # The form's own page comes second, since some apps log out there.
        for url in dict.fromkeys([answer.url, self.url]) if is_inside(answer) else ():
            page = self.get(url)
            if is_inside(page) and self.differs_for_strangers(url, page):
                self.home, self.proof = page.url, url
                return
        again = "its form again" if answer.has_login_form else "no session"
        raise Refused(f"{answer.said} and {again}{self.new_words(door, answer)}", answer)

    def differs_for_strangers(self, url: str, page: Page) -> bool:
        other = web.get(self.asking, self.machine, url)
        return not is_inside(other) or set(other.links) != set(page.links)

    def new_words(self, door: Page, answer: Page) -> str:
        """What the site says about the attempt. A long page may be full of data, and is not quoted."""
        old, new = (web.Document(page.url, page.text, page.is_html).prose for page in (door, answer))
        words = " ".join(" ".join(text for text in new if text not in old).split())
        for secret in filter(None, (self.password, " ".join(self.password.split()), quote_plus(self.password))):
            words = words.replace(secret, "…")
        is_error = answer.has_login_form or answer.outcome != "works" or len(words) <= MOST_LETTERS
        return f", which says `{words[:MOST_LETTERS]}`" if words and is_error else ""

    def is_alive(self) -> bool:
        page = self.get(self.proof)
        return self.is_basic or (is_inside(page) and self.differs_for_strangers(self.proof, page))
