"""What the generator fills each database with, and how it damages it.

Each file here is a script for the program's client. A line that begins with `!` is a damage to the objects above it.
`<<a|b>>` is a choice, and `<<number>>`, `<<text>>` and `<<condition>>` are made at random.
"""

import itertools
import json
import re
from pathlib import Path

import generator

CHOICE = re.compile(r"<<(.*?)>>")
DAMAGE = re.compile(r"(?m)^  ! (.*)\n")
# What could mislead a reader that splits a line, or looks for the end of a statement.
AWKWARD = ["\t", " ", ";", ",", "--", "#", "/*", "(", ")", "''", "\\\\", "é", "雪", "NULL", " TO app", "::text"]
TESTS = ["a > -1", "a BETWEEN 1 AND 5", "b NOT BETWEEN 2 AND 3", "s IN ('x', 'y')", "b IN (1, 2)", "s IS NULL"]
TESTS += ["s LIKE 'x%'", "(a + 1) * 2 > b", "coalesce(s, 'x') <> 'y'", "CASE s WHEN 'x' THEN 1 END = 1"]


def condition(random, depth=3):
    """Random SQL about the numbers a and b, and the text s."""
    if not depth or random.random() < 0.2:
        return random.choice(TESTS)
    form = random.choice(["{} AND {}", "{} OR {}", "({}) AND ({})", "({}) OR ({})", "NOT ({})"])
    return form.format(condition(random, depth - 1), condition(random, depth - 1))


class Database(generator.Subject):
    awkward = [*AWKWARD, "\n"]

    @property
    def template(self):
        return Path(__file__).with_name(f"{self.readers[0]}.txt").read_text()

    def script(self, random):
        def choose(found):
            match found[1]:
                case "number":
                    return str(random.randint(100, 999))
                case "text":
                    return "hidden".join(random.choices(self.awkward, k=4)).join("xx")
                case "condition":
                    return condition(random)
            return random.choice(found[1].split("|"))

        return CHOICE.sub(choose, DAMAGE.sub("", self.template))

    def damages(self, random):
        lines = (CHOICE.split(line) for line in DAMAGE.findall(self.template))
        return ["".join(one) for line in lines for one in itertools.product(*(piece.split("|") for piece in line))]

    def lost(self, before, after):
        assert "hidden" not in json.dumps(after.answer), "an item has content"
        return super().lost(before, after)
