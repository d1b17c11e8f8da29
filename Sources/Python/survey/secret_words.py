"""Finds what may be a password or a key in a Secret of Kubernetes. Only digests leave the machine."""

import base64
import re

from manifests import renewable
from place import Json
from rows import digest

# RepositoryDigests.swift finds words and phrases alike. A word is long enough to be a password or a key.
WORD = re.compile(rb"""[^\s"':@=,/;&?]{8,}""")
PHRASE = re.compile(rb"[A-Za-z]+( [A-Za-z]+){2,}")
NAME_OF_A_SETTING = re.compile(rb"[a-z][a-z\d_.-]*(?=:\s|://|=[^=\s])")
# Such as `shop-postgresql.db.svc`, which a chart has built, or the passphrase `correct-horse`.
PLAIN_NAME = re.compile(rb"[a-z]+\d{0,2}([_.-]([a-z]+\d{0,2}|\d{1,4}))+")
# What precedes a password: nothing, the user in a URL, or a name that says so.
BEFORE_A_PASSWORD = re.compile(rb"""(?i)(^|://[^\s/:@]*:|(pass|pwd|secret|token|key)\w*["']? *[:=] *["']?)\Z""")


def may_be_generated(word: re.Match[bytes], names: set[str]) -> bool:
    """`names` are those of the cluster's objects."""
    text = word.string
    if (setting := NAME_OF_A_SETTING.match(text, word.start())) and setting.end() == word.end():
        return False
    if not PLAIN_NAME.fullmatch(word[0]):
        return True
    is_password = BEFORE_A_PASSWORD.search(text, max(0, word.start() - 100), word.start())
    return bool(is_password) and word[0].decode().partition(".")[0] not in names


def of_value(value: str, names: set[str]) -> Json:
    text = base64.b64decode(value).strip()
    plain = [word[0] for word in WORD.finditer(text) if may_be_generated(word, names)]
    found = {"plain": plain + [text] * bool(PHRASE.fullmatch(text)), "encoded": WORD.findall(value.encode())}
    return {form: sorted(set(map(digest, words))) for form, words in found.items()}


def of_data(data: dict[str, str], names: set[str]) -> Json:
    """A LabSurvey.SecretWords for each value that no authority renews, by the path of its field."""
    lasting = {key: value for key, value in renewable(data).items() if value and value == data[key]}
    return {f"data.{key}": of_value(value, names) for key, value in lasting.items()}
