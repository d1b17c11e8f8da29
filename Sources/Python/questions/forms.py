"""Reads the forms of a page that post something, and fills them in."""

import re
import secrets
from collections.abc import Iterator
from typing import Any
from urllib.parse import urlencode, urljoin

import web
from web import Page

# What a field takes, by its type, or else by a word in its name. `{}` is the mark by which the value is found again.
FITTING = {
    "email|mail": "{}@example.org",
    "url|link|website": "http://example.org/{}",
    "datetime-local": "2020-01-15T12:00",
    "date": "2020-01-15",
    "time": "12:00",
    "month": "2020-01",
    "week": "2020-W03",
    "color": "#336699",
    "tel|phone": "0123456789",
    "number|range|amount|price|quantity|qty": "1",
}
# A value to which a mark can be added: words, but no number, code or address.
PROSE = re.compile(r"[^\W\d_]{2}[^@/=]*", re.DOTALL)
NOT_TYPED = ("hidden", "submit", "image", "button", "reset", "file")
BUTTONS = ".//button[not(@type) or @type='submit'] | .//input[@type='submit' or @type='image']"


def kind_of(field: Any) -> str:
    return str(field.type if field.tag == "input" else field.tag)


def fitting(field: Any) -> str:
    for hint in kind_of(field), field.name.lower() * (kind_of(field) == "text"):
        for words, value in FITTING.items():
            if re.search(rf"(?<![a-z])({words})(?![a-z])", hint):
                return str(field.get("min") or value)
    return "{}"


class PageForm:
    def __init__(self, page: Page, element: Any, base: str) -> None:
        self.page, self.element = page, element
        buttons = element.xpath(BUTTONS)
        # An editor may have a button that deletes before the one that saves.
        harmless = [one for one in buttons if not web.DESTROYS.search(" ".join([*one.values(), one.text_content()]))]
        self.button = dict((harmless + buttons)[0].attrib) if buttons else {}
        target = self.button.get("formaction") or element.get("action")
        self.action = web.normal(urljoin(base, target.strip()) if target else page.url)
        self.destroys = bool(buttons and not harmless) or bool(web.DESTROYS.search(self.action.split("/", 3)[3]))
        self.fields = [
            field
            for field in element.inputs
            if field.name and kind_of(field) not in NOT_TYPED and not {"disabled", "readonly"} & set(field.keys())
        ]
        self.names = sorted({field.name for field in self.fields})

    def of_kind(self, *kinds: str) -> list[Any]:
        return [field for field in self.fields if kind_of(field) in kinds]

    def markable(self, mark: str, user: str) -> Iterator[Any]:
        """The fields that can take the mark. The user's own name must stay, or his next login would fail."""
        for field in self.of_kind("text", "textarea", "email", "url"):
            old, most = field.value or "", field.get("maxlength", "")
            has_room = not most.isdigit() or len(old) + len(mark) <= int(most)
            is_text = field.tag == "textarea" or not old.strip() or (old != user and PROSE.fullmatch(old))
            if has_room and is_text and "{}" in fitting(field):
                yield field

    def fill(self, mark: str, user: str, is_thorough: bool) -> None:
        """Marks the first field and fills the empty ones that are required, or else marks and fills all of them."""
        for field in list(self.markable(mark, user))[: None if is_thorough else 1]:
            field.value = (field.value or "").strip() + fitting(field).format(mark)
        for field in self.fields:
            kind, is_required = kind_of(field), field.get("required") is not None
            if field.name in {name for name, value in self.element.form_values() if value}:
                continue
            if kind in ("checkbox", "radio"):
                field.checked = is_required or (is_thorough and kind == "radio")
            elif kind == "select" and (is_required or is_thorough):
                if first := next(filter(None, field.value_options), None):
                    field.value = [first] if field.multiple else first
            elif kind != "select" and (is_required or is_thorough):
                field.value = fitting(field).format(mark)

    def request(self) -> web.Form:
        """What a browser sends after a click on its button."""
        values = self.element.form_values()
        if name := self.button.get("name"):
            values.append((name, self.button.get("value", "")))
        kind, content = "application/x-www-form-urlencoded", urlencode(values)
        if "multipart" in self.element.get("enctype", ""):
            line = secrets.token_hex()
            parts = (f'--{line}\r\nContent-Disposition: form-data; name="{k}"\r\n\r\n{v}\r\n' for k, v in values)
            kind, content = f"multipart/form-data; boundary={line}", f"{''.join(parts)}--{line}--\r\n"
        headers = {"Content-Type": kind, "Referer": self.page.url, "Origin": web.site_of(self.page.url)}
        return web.Form(content.encode(), headers)


def on(page: Page) -> list[PageForm]:
    if not page.forms:
        return []
    tree = web.tree_of(page)
    base = urljoin(page.url, tree.xpath("string(//base/@href)"))
    return [PageForm(page, element, base) for element in tree.forms if element.method == "POST"]
