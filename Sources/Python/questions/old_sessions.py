"""A round of its own, on the operator's side: logs in, and later asks whether that session still works."""

import contextlib
import http.cookiejar

import sessions
import web
from asking import Asking, Json, in_parallel
from logins import Refused, Session


def begin(session: Session) -> list[Json]:
    session.log_in()
    cookies = [{key.lstrip("_"): value for key, value in vars(cookie).items()} for cookie in session.cookies]
    return [] if session.is_basic else [{"proof": session.proof, "cookies": cookies}]


def works(session: Session, old: Json) -> bool:
    session.cookies.clear()
    for cookie in old["cookies"]:
        session.cookies.set_cookie(http.cookiejar.Cookie(**cookie))
    return session.is_alive()


def ask_as(asking: Asking, account: Json) -> None:
    session = Session(asking, sessions.machine_of(asking, account["url"]), account)
    port, name = web.port_of(session.machine, session.url), f"session at {session.url} as {session.user}"
    # Another round reports a login that fails.
    with contextlib.suppress(Refused):
        for old in asking.questions(name, lambda: begin(session)):
            session.proof = old["proof"]
            if not (is_alive := works(session, old)):
                # The page that has proved the session may have moved.
                session.log_in()
                is_alive = works(session, old)
            asking.answer("session", port, name, "works" if is_alive else "refused")


def ask(asking: Asking) -> None:
    in_parallel(lambda account: ask_as(asking, account), asking.request["accounts"])
