"""Reads a rule of Traefik, such as Host(`a`) && PathPrefix(`/b`), and makes up requests that it matches."""

import ast
import contextlib
import functools
import itertools
import re
import re._parser as regex_parser  # type: ignore[import-not-found]
from collections.abc import Iterable
from typing import Any, NamedTuple

TOKEN = re.compile(r'`[^`]*`|"(?:\\.|[^"\\])*"|&&|\|\||!|\s+')
OPERATORS = {"&&": " and ", "||": " or ", "!": " not "}
ANY_HOST = "any.example"
MOST_EXAMPLES = 16


class Request(NamedTuple):
    host: str
    path: str


class Condition(NamedTuple):
    # `host` or `path` with a regular expression, `method` with its name, or `other` with the condition's words.
    subject: str
    text: str
    is_wanted: bool = True

    def as_json(self) -> dict[str, Any]:
        matching = examples(self.text) if self.subject in ("host", "path") else []
        return {"subject": self.subject, "text": self.text, "isWanted": self.is_wanted, "examples": matching}


# A request must meet all conditions of one alternative.
Alternative = tuple[Condition, ...]


def choices(operation: str, value: Any) -> list[str]:
    """Some texts for one part of a parsed regular expression."""
    match operation:
        case "LITERAL":
            return [chr(value)]
        case "RANGE":
            return [chr(value[0])]
        case "IN":
            return texts_of(value[:1])
        case "BRANCH":
            return [text for branch in value[1] for text in texts_of(branch)]
        case "SUBPATTERN":
            return texts_of(value[3])
        case "MAX_REPEAT" | "MIN_REPEAT":
            return [""] * (value[0] == 0) + [text * max(value[0], 1) for text in texts_of(value[2])]
        case "CATEGORY" if str(value) == "CATEGORY_DIGIT":
            return ["1"]
    return [""] if operation == "AT" else ["a"]


def texts_of(parts: Any) -> list[str]:
    combinations = itertools.product(*(choices(str(operation), value) for operation, value in parts))
    return list(map("".join, itertools.islice(combinations, MOST_EXAMPLES)))


@functools.cache
def examples(pattern: str) -> list[str]:
    """Some texts that a regular expression matches; none if Python cannot read it."""
    with contextlib.suppress(re.error):
        return [text for text in texts_of(regex_parser.parse(pattern)) if re.search(pattern, text)]
    return []


def condition(matcher: str, value: str) -> Condition:
    literal = re.escape(value)
    patterns = {
        "host": f"^{literal.lower()}$".replace(r"\*", "[^.]+"),
        "hostregexp": value,
        "path": f"^{literal}$",
        # The second example is a page below the prefix.
        "pathprefix": f"^{literal}({'a' if value.endswith('/') else '/a'})?",
        "pathregexp": value,
    }
    if matcher in patterns and examples(patterns[matcher]):
        return Condition(matcher[:4], patterns[matcher])
    return Condition("method", value.upper()) if matcher == "method" else Condition("other", f"{matcher} {value}")


def expanded(node: ast.expr, is_wanted: bool) -> list[Alternative]:
    match node:
        case ast.UnaryOp(operand=inner):
            return expanded(inner, not is_wanted)
        case ast.BoolOp(op=operator, values=operands):
            parts = [expanded(operand, is_wanted) for operand in operands]
            needs_all = isinstance(operator, ast.And) == is_wanted
        case ast.Call(func=ast.Name(id=name), args=arguments):
            matcher = name.lower()
            values = list(map(ast.literal_eval, arguments))
            # These take a name and a value. In version 2 of Traefik, the others take several values.
            values = [" ".join(values)] if matcher.startswith(("header", "query")) else values
            parts = [[(condition(matcher, value)._replace(is_wanted=is_wanted),)] for value in values]
            needs_all = not is_wanted
        case _:
            raise SyntaxError
    if needs_all:
        return [tuple(itertools.chain(*chosen)) for chosen in itertools.product(*parts)]
    return list(itertools.chain(*parts))


@functools.cache
def alternatives(rule: str) -> list[Alternative]:
    """A rule has the grammar of a Python expression. One that cannot be read is a single condition."""

    def in_python(token: re.Match[str]) -> str:
        if token[0].startswith("`"):
            return repr(token[0][1:-1])
        return token[0] if token[0].startswith('"') else OPERATORS.get(token[0], " ")

    try:
        return expanded(ast.parse(TOKEN.sub(in_python, rule).strip(), mode="eval").body, is_wanted=True)
    except (SyntaxError, ValueError):
        return [(Condition("other", rule),)]


def wanted(subject: str, conditions: Iterable[Condition]) -> list[str]:
    return [one.text for one in conditions if one.subject == subject and one.is_wanted]


def hosts(alternative: Alternative) -> list[str]:
    return [examples(pattern)[0] for pattern in wanted("host", alternative)] or [ANY_HOST]


def as_path(text: str) -> str:
    return "/" + text.removeprefix("/")


def front_pages(rule: str) -> list[Request]:
    """One plain request for each alternative of a rule."""
    return [
        Request(host, as_path(examples(pattern)[0]))
        for alternative in alternatives(rule)
        for host in hosts(alternative)
        for pattern in wanted("path", alternative) or ["/"]
    ]
