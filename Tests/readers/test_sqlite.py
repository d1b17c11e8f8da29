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
        "table notes_content": ["2 rows"],
        "table notes_docsize": ["2 rows"],
        "table notes_tags": ["1 rows", "trigger tidy"],
        "sequence notes_tags": ["all"],
    }


def test_one_is_found_under_any_name_and_behind_many_folders(machine):
    machine.run("mkdir -p /srv/a/{1..2100}\n" + sql(NOTES, "/srv/z/store") + sql(NOTES, "/srv/z/vault.db"))
    read = machine.read("files")
    assert read["database /srv/z/store"]["isExtra"] and not read["database /srv/z/vault.db"]["isExtra"]


def test_a_damaged_one_says_why_it_was_not_read(machine):
    machine.run(sql(NOTES) + "truncate --size=5000 /srv/app/notes.db")
    assert "could not be read" in machine.read("files")["database /srv/app/notes.db"]["doubt"]
