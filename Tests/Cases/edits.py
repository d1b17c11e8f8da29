"""An edit is a file, its old text and its new text. Without an old text, the new one is added to the file's end."""


def migration(sql):
    return [("migrations/002.sql", None, f"{sql}\n")]


def tasks(*lines):
    return [("site.yml", "  handlers:\n", "".join(f"    - ansible.builtin.{one}\n" for one in lines) + "  handlers:\n")]
