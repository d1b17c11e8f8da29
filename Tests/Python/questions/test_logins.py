"""Logs in to small sites, and looks for the values of a real database on their pages."""

import json

import pytest

SITE = r"""import base64, http.server, os, secrets, sqlite3, urllib.parse
sessions, tokens = set(), set()
FORM = '''<form action=/search><input name=q></form><p>%s</p><form method=post action=/enter>
    <input type=hidden name=token value=%s><input type=email name=who><input type=password name=word><button>Go'''
MENU = "<a href=/leave>Bye</a>" + "".join(f"<a href=/help/{'a' * n}>Help</a>" for n in range(1, 60))
class Site(http.server.BaseHTTPRequestHandler):
    def answer(self, text, status=200, *headers):
        self.send_response(status)
        for header in [("Content-Type", "text/html"), *headers]:
            self.send_header(*header)
        self.end_headers()
        self.wfile.write(text.encode())
    def form(self, words=""):
        tokens.add(token := secrets.token_hex())
        self.answer(FORM % (words, token), 200, ("Set-Cookie", f"token={token}"))
    def do_POST(self):
        given = dict(urllib.parse.parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        if f"token={given['token']}" not in self.headers["Cookie"] or given["word"] != "r&ght word":
            words = f"No entry with {given['word']}"
            return self.answer(words) if given["who"] == "bare" else self.form(words)
        sessions.add(session := secrets.token_hex())
        self.answer("", 302, ("Location", "/"), ("Set-Cookie", f"session={session}"))
    def do_GET(self):
        session = (self.headers["Cookie"] or "").partition("session=")[2][:64]
        if os.path.exists("basic"):
            if self.headers["Authorization"] != "Basic " + base64.b64encode(b"ann:r&ght word").decode():
                asking = [] if os.path.exists("mute") else [("WWW-Authenticate", "Basic realm=office")]
                return self.answer("", 401, *asking)
        elif self.path == "/leave":
            sessions.discard(session)
            return self.answer("Bye")
        elif self.path == "/login":
            sessions.discard(session)
            return self.form()
        elif session not in sessions and not os.path.exists("public"):
            return self.form()
        rows = sqlite3.connect("shop.db").execute("SELECT ref FROM invoices LIMIT 25")
        text = open("layout").read() % "".join(f"<li>{ref}" for ref, in rows) if self.path == "/invoices" else ""
        self.answer(f"{MENU}<a href=/invoices>Invoices</a><a href='/pay?token={session}'>Pay</a>{text}")
http.server.HTTPServer(("", 80), Site).serve_forever()"""
FILL = """CREATE TABLE invoices (id INTEGER PRIMARY KEY, ref TEXT);
    WITH n(i) AS (SELECT 1 UNION SELECT i + 1 FROM n WHERE i < 400)
    INSERT INTO invoices SELECT i, 'FA-' || (1000 + i) FROM n"""
LOGIN = "login at http://box/ as ann"


@pytest.fixture
def site(machine):
    machine.run(
        f"""mkdir /srv/app; cd /srv/app; cat >site.py; echo '<ul>%s' >layout; sqlite3 shop.db "{FILL}" """, SITE
    )
    machine.serve("cd /srv/app; exec python3 site.py 3<shop.db", until="curl -s localhost")
    table = machine.read("sqlite", isForChange=True)["table invoices"]
    machine.tables = [{"engine": "sqlite"} | {key: table[key] for key in ("name", "columns", "cells")}]
    return machine


def behind_login(site, user="ann", password="r&ght word", url="http://box/"):
    request = {"step": "sessions", "place": "outside", "views": {"box": "{}"}, "tables": site.tables}
    request["accounts"] = [{"url": url, "user": user, "password": password}]
    reply = site.step(request | ({"chosen": site.chosen} if site.chosen else {}))
    assert password not in json.dumps(reply) and "FA-1" not in json.dumps(reply)
    site.chosen = reply["chosen"]
    return {answer["name"]: answer for answer in reply["answers"]}


@pytest.mark.parametrize("kind", ["form", "basic"])
def test_a_page_behind_a_login_shows_its_rows_in_any_layout_until_it_only_says_sorry(site, kind):
    def shows(layout):
        site.run("cat >/srv/app/layout", layout)
        answers = behind_login(site)
        assert answers[LOGIN]["login"] == kind
        assert answers["page http://box/invoices as ann"]["outcome"] == "works"
        return answers["page http://box/invoices as ann"]["shows"]

    site.run(f"touch /srv/app/{kind}")
    assert shows("<ul>%s</ul>") == {"invoices": 25}
    assert shows("<h1>All bills</h1><ol>%.22s") == {"invoices": 2}
    assert shows("Sorry%.0s") == {}


def test_a_lost_session_is_begun_again_and_links_that_act_are_not_kept(site):
    pages = {name: one["outcome"] for name, one in behind_login(site).items() if one["kind"] == "page"}
    assert 30 < len(pages) <= 40 and set(pages.values()) == {"works"}
    assert not [name for name in pages if "/leave" in name or "/pay" in name]


def test_an_app_may_take_the_basic_login_without_asking_for_it(site):
    site.run("touch /srv/app/basic /srv/app/mute")
    assert behind_login(site)[LOGIN]["outcome"] == "works"


def test_a_stranger_sees_no_data_of_a_page_that_shows_its_login_with_status_200(site):
    assert behind_login(site)["page http://box/invoices as ann"]["privacy"]["data"] == {"all": 25, "seen": 0}


def test_the_name_of_the_user_is_no_data(site):
    site.run("echo 'Hello, FA-1007! %.0s' >/srv/app/layout")
    request = {"step": "sessions", "place": "outside", "views": {"box": "{}"}, "tables": site.tables}
    for user, shows in ("ann", [{"invoices": 1}]), ("FA-1007", []):
        reply = site.step(request | {"accounts": [{"url": "http://box/", "user": user, "password": "r&ght word"}]})
        assert [one["shows"] for one in reply["answers"] if one.get("shows")] == shows


def test_the_page_with_the_form_may_end_a_session(site):
    answers = behind_login(site, url="http://box/login")
    assert answers["page http://box/invoices as ann"]["shows"] == {"invoices": 25}


@pytest.mark.parametrize(
    ("user", "kind", "said"),
    [
        ("ann", "form", "status 200 and its form again, which says `No entry with …`"),
        ("bare", "form", "status 200 and no session, which says `No entry with …`"),
        ("ann", "basic", "status 401 with the password"),
        ("ann", "public", "status 200, and no form that posts a password"),
    ],
)
def test_a_failed_login_says_what_was_seen_without_the_password(site, user, kind, said):
    site.run(f"touch /srv/app/{kind}")
    (answer,) = behind_login(site, user, "wrong one").values()
    assert (answer["outcome"], answer["said"].replace(" after a redirect to /enter", "")) == ("refused", said)


def test_a_public_page_with_old_data_is_preferred_to_sixty_nearer_ones(site):
    site.run("touch /srv/app/public")
    pages = {name: one for name, one in site.ask(tables=site.tables).items() if one["kind"] == "page"}
    assert len(pages) == 40 and pages["page http://box/invoices"]["shows"] == {"invoices": 25}


@pytest.mark.parametrize(("kind", "found"), [("form", ["form"]), ("basic", ["basic"]), ("public", [])])
def test_init_finds_each_kind_of_login(site, kind, found):
    site.run(f"touch /srv/app/{kind}")
    reply = site.step({"step": "doors", "place": "outside", "views": {"box": "{}"}, "urls": ["http://box"]})
    assert [(one["name"], one["login"]) for one in reply["answers"]] == [("page http://box/", one) for one in found]
