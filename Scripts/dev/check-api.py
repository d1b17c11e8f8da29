#!/usr/bin/python3
"""Fails if Sources has too many public declarations, or a deprecated one."""

import re
import sys
from pathlib import Path

#: Only what the manual shows is public, because each later release must keep it.
MOST_PUBLIC = 200
TOP = Path(__file__).resolve().parents[2]

PUBLIC = re.compile(r"(?m)^( *)(?:@\w+(?:\(.*?\))? |[a-z]+ )*?(?:public|open) (?!import )(?:indirect )?(\w+).*")
DEPRECATED = re.compile(r"@available\([^)]*\b(?:deprecated|obsoleted)\b")
#: The members of these are public without a modifier of their own.
MEMBERS = {
    "enum": "case",
    "protocol": "func|var|init|subscript|associatedtype",
    "extension": "func|var|let|init|subscript",
}


def count_public(text: str) -> int:
    count = 0
    for found in PUBLIC.finditer(text):
        indent, kind = found.groups()
        count += 1
        if kind in MEMBERS:
            body = found[0] if found[0].endswith("}") else text[found.end() :].partition(f"\n{indent}}}")[0]
            count += len(re.findall(rf"(?m)^{indent}    (?:@\w+ |static |mutating )*(?:{MEMBERS[kind]})\b", body))
    return count


def main() -> int:
    texts = {file.relative_to(TOP): file.read_text() for file in sorted((TOP / "Sources").rglob("*.swift"))}
    problems = [
        f"{file}:{len(text[: found.end()].splitlines())}: delete this deprecated declaration"
        for file, text in texts.items()
        for found in DEPRECATED.finditer(text)
    ]
    public = sum(map(count_public, texts.values()))
    if public > MOST_PUBLIC:
        problems.append(f"Sources has {public} public declarations, and may have {MOST_PUBLIC}; use `package`")
    for problem in problems:
        print(problem, file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
