"""The second step of the round of forms, on the operator's side: sends each form, and looks for what it has stored."""

import contextlib
from collections import defaultdict
from collections.abc import Iterator
from string import ascii_lowercase

import forms
import sessions
import web
from asking import Asking, Json, in_parallel
from crawling import shape
from forms import PageForm
from logins import Guest, Refused, Session
from rows import MARK
from web import Page

# Internals/changes.md states these. They hold for each visitor of each site.
MOST_WITH_TEXT, MOST_WITHOUT = 20, 10


def mark_of(number: int) -> str:
    """Letters are valid in the most fields."""
    return MARK.decode() + "".join(ascii_lowercase[number // 26**place % 26] for place in (2, 1, 0))


def likeness(form: PageForm, url: str, old: Json) -> float:
    """Above 1 if this may be a form of the base, which can have got other fields, another page or another address."""
    names, old_names = set(form.names), set(old["fields"])
    kept = len(names & old_names)
    of_fields = (kept / len(old_names) + kept / len(names | old_names)) / 2 if old_names else 0.5 * (not names)
    if not of_fields and not (old_names and names):
        return 0
    has_same_action = 1 if form.action == old["action"] else 0.9 * (shape(form.action) == shape(old["action"]))
    return 1.1 * of_fields + has_same_action + (0.45 if url == old["page"] else 0)


class Sender:
    """One visitor of one site."""

    def __init__(self, asking: Asking, visitor: Guest) -> None:
        self.asking, self.visitor = asking, visitor

    def get(self, url: str) -> Page:
        visitor = self.visitor
        return sessions.fetch(visitor, url) if isinstance(visitor, Session) else visitor.get(url)

    def forms_on(self, urls: list[str]) -> Iterator[tuple[str, PageForm]]:
        for url in dict.fromkeys(urls):
            for form in forms.on(self.get(url)):
                is_own = web.site_of(form.action) == web.site_of(form.page.url)
                if is_own and not form.destroys and not form.of_kind("password"):
                    yield url, form

    def choose(self, urls: list[str]) -> list[Json]:
        """A long form may change the settings of the app, and a button may undo what was stored. So these come last."""
        found: dict[tuple[str, ...], Json] = {}
        for url, form in self.forms_on(urls):
            has_text = bool(list(form.markable(mark_of(0), self.visitor.user)))
            one = {"page": url, "action": form.action, "fields": form.names, "hasText": has_text}
            found.setdefault((shape(form.action), *form.names), one)
        ordered = sorted(found.values(), key=lambda one: len(one["fields"]))
        with_text = [one for one in ordered if one["hasText"]]
        return with_text[:MOST_WITH_TEXT] + [one for one in ordered if not one["hasText"]][:MOST_WITHOUT]

    def find(self, old: Json, urls: list[str]) -> tuple[str, PageForm] | None:
        best = max(self.forms_on(urls), key=lambda one: likeness(one[1], one[0], old), default=None)
        return best if best and likeness(best[1], best[0], old) > 1 else None

    def shows(self, mark: str, urls: list[str]) -> bool:
        """The answer itself may only repeat what was typed, so the pages are fetched anew."""
        return any(
            mark in self.get(url).text.lower() for url in dict.fromkeys(urls) if mark not in url.partition("?")[2]
        )

    def send(self, old: Json, mark: str, other_pages: list[str]) -> tuple[Page, Json]:
        """Returns the last answer, and a SentForm. If little is not enough, all empty fields are filled."""
        answer, sent = Page("missing", "no such form"), {"mark": mark, "statuses": [], "isShown": False}
        found = self.find(old, [old["page"]])
        if not (found and shape(found[1].action) == shape(old["action"])):
            found = self.find(old, [old["page"], *other_pages])
            # Another page may have begun a new token meanwhile.
            found = found and self.find(old, [found[0]])
        statuses: list[int] = []
        for is_thorough in (False, True) if old["hasText"] else (False,):
            if not found:
                break
            url, form = found
            form.fill(mark, self.visitor.user, is_thorough)
            answer = self.visitor.get(form.action, form.request())
            statuses.append(answer.status)
            landing = [answer.url] * answer.is_redirected
            is_shown = old["hasText"] and self.shows(mark, [*landing, url])
            sent |= {"statuses": statuses, "isShown": is_shown, "landing": shape(answer.url) if landing else None}
            sent |= {"hasNewFields": not set(form.names) <= set(old["fields"])}
            found = None if is_shown or is_thorough or not old["hasText"] else self.find(old, [url])
        return answer, sent


def ask(asking: Asking) -> None:
    # The first page with each kind of form, for each machine, site and account.
    pages: dict[tuple[str, str, str], dict[int, str]] = defaultdict(dict)
    for page in asking.request["pagesWithForms"]:
        for kind in page["kinds"]:
            pages[page["machine"], web.site_of(page["url"]), page["account"]].setdefault(kind, page["url"])
    accounts = {sessions.name_of(account): account for account in asking.request["accounts"]}

    def ask_as(numbered: tuple[int, list[str]]) -> None:
        number, (machine, site, account) = numbered
        visitor = Session(asking, machine, accounts[account]) if account else Guest(asking, machine)
        sender, urls = Sender(asking, visitor), list(pages[machine, site, account].values())
        with asking.trying("form", machine), contextlib.suppress(Refused):
            if isinstance(visitor, Session):
                visitor.log_in()
            for at, old in enumerate(asking.questions(f"forms of {number}", lambda: sender.choose(urls))):
                answer, sent = sender.send(old, mark_of(number * (MOST_WITH_TEXT + MOST_WITHOUT) + at), urls)
                fields = f" ({', '.join(old['fields'][:3])})" * bool(old["fields"])
                name = f"form {old['action']}{fields}" + f" as {visitor.user}" * bool(account)
                asking.answer("form", web.port_of(machine, site), name, answer.outcome, answer.said, sent=sent)

    in_parallel(ask_as, enumerate(asking.questions("senders", lambda: sorted(pages))), most=4)
