from databases import Database

NOTES = """
CREATE VIRTUAL TABLE notes USING fts5(body); INSERT INTO notes VALUES ('soup'), ('bread');
CREATE TABLE notes_tags (id INTEGER PRIMARY KEY AUTOINCREMENT, tag); INSERT INTO notes_tags (tag) VALUES ('a'), ('b');
CREATE TRIGGER tidy AFTER DELETE ON notes_tags BEGIN SELECT 1; END;
"""


def sql(text, path="/srv/app/notes.db"):
    return f"mkdir -p $(dirname {path}); sqlite3 {path} <<'END'\n{text}\nEND\n"


def test_a_dump_and_a_merged_index_lose_nothing(machine):
    machine.run(sql(NOTES))
    restore = "cd /srv/app; sqlite3 notes.db .dump >/tmp/dump; rm notes.db; sqlite3 notes.db </tmp/dump\n"
    assert machine.losses(restore + sql("INSERT INTO notes (notes) VALUES ('optimize');"), "sqlite", "files") == {}


def test_an_empty_index_is_seen_and_so_is_a_table_whose_name_begins_like_it(machine):
    machine.run(sql(NOTES))
    damage = "DELETE FROM notes; DROP TRIGGER tidy; DELETE FROM notes_tags WHERE id = 1; DELETE FROM sqlite_sequence;"
    assert machine.losses(sql(damage), "sqlite", "files") == {
        "table notes": ["has words in its index"],
        "table notes_content": ["2 rows"],
        "table notes_docsize": ["2 rows"],
        "table notes_tags": ["1 rows", "trigger tidy"],
        "sequence notes_tags": ["all"],
    }


def test_a_loss_that_is_only_in_the_write_ahead_log_is_seen(machine):
    machine.run(sql(f"PRAGMA journal_mode = WAL; {NOTES}"))
    damage = (
        sql(".dbconfig no_ckpt_on_close on\nDELETE FROM notes_tags WHERE id = 1;") + "test -s /srv/app/notes.db-wal"
    )
    assert machine.losses(damage, "sqlite", "files") == {"table notes_tags": ["1 rows"]}


def test_one_is_found_under_any_name_and_behind_many_folders(machine):
    machine.run("mkdir -p /srv/a/{1..2100}\n" + sql(NOTES, "/srv/z/store") + sql(NOTES, "/srv/z/vault.db"))
    read = machine.read("files")
    assert read["database /srv/z/store"]["isPeripheral"] and not read["database /srv/z/vault.db"]["isPeripheral"]


def test_a_damaged_one_says_why_it_was_not_read(machine):
    machine.run(sql(NOTES) + "truncate --size=5000 /srv/app/notes.db")
    assert "could not be read" in machine.read("files")["database /srv/app/notes.db"]["doubt"]


def test_around_a_change_it_tells_required_columns(machine):
    machine.run(sql("CREATE TABLE page (id INTEGER NOT NULL PRIMARY KEY, author NOT NULL, views NOT NULL DEFAULT 0);"))
    assert machine.read("sqlite", "files", isForChange=True)["table page"]["requiredColumns"] == ["author"]


class SQLite(Database):
    readers = ("sqlite", "folders")
    subtle = ["user_version", "'REFERENCES notes", "CHECK (a < 99)", "NOCASE", "a > 0 OR (b", "'other'"]
    request = {"folders": ["/srv/app"]}

    def start(self):
        self.machine.run("mkdir /srv/app; mount -t tmpfs tmpfs /srv/app")

    def fill(self, random):
        self.machine.run("rm -f /srv/app/*\n" + sql(self.script(random)))

    def restore(self, random):
        backup = random.choice([".backup /tmp/copy", "VACUUM INTO '/tmp/copy'"])
        self.machine.run(sql(backup) + "rm /srv/app/*\n" + sql(".restore /tmp/copy") + "rm /tmp/copy")

    def apply(self, damage):
        super().apply(sql(f"PRAGMA writable_schema = ON; {damage}"))

    def oracle(self):
        """The shell's dump, and the app's two numbers in the file's header."""
        header = "for at in 60 68; do od -j $at -N 4 /srv/app/notes.db; done"
        return self.machine.run(sql(".dump") + header).splitlines()


def test_generated(generate):
    generate(SQLite)
