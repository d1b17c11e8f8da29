"""Looks for the readers' blind spots: a right restore must lose nothing, and each random damage must be reported.

A test is `generate(SomeSubject)`. It plays one round, or as many as `--rounds` says. A round depends only on its seed.
"""

import random
from abc import ABC, abstractmethod
from collections import Counter


class Subject(ABC):
    """A real program on a machine of conftest.py. All chance comes from `random`."""

    #: The readers under test, and further keys of their request.
    readers = ()
    request = {}
    #: Each damage comes on top of the last one, so that it costs one reading and no restore.
    damages_per_round = 10
    #: Parts of the texts of damages that are easy to miss. The round of seed 0, which always runs, begins with them.
    subtle = ()

    def __init__(self, machine):
        self.machine = machine

    @abstractmethod
    def start(self):
        """Starts the program, once for all rounds."""

    @abstractmethod
    def fill(self, random):
        """Replaces all that the program has by objects of every kind that its manual lists."""

    @abstractmethod
    def restore(self, random):
        """Takes the vendor's backup, destroys the data, and restores it."""

    @abstractmethod
    def damages(self, random):
        """The damages that can be done to what `fill` has made, as a list of texts for `apply`."""

    def apply(self, damage):
        """Does a damage. It may fail, since an earlier one may have taken its object away."""
        self.machine.run(damage, check=False)

    @abstractmethod
    def oracle(self):
        """All that must stay, as hashable facts, found in a way that the reader does not use. New facts are no loss."""

    def outlasts_restore(self, fact):
        """Whether a right restore keeps this fact. One with an internal id can only show a damage."""
        return True

    def lost(self, before, after):
        """What the engine would report of two readings."""
        return before.lost_in(after)


class Round:
    """One filling, one right restore, and some damages. `counts` says how they ended, and `errors` what was wrong."""

    def __init__(self, subject, seed):
        self.subject, self.seed = subject, seed
        self.counts, self.errors = Counter(), []
        self.facts = self.reading = None

    def play(self):
        subject, chance = self.subject, random.Random(self.seed)
        subject.fill(chance)
        self.facts, self.reading = Counter(subject.oracle()), self.read()
        assert self.facts and not self.reading.unread, self.reading.unread

        subject.restore(chance)
        changed, reported = self.compare()
        changed = list(filter(subject.outlasts_restore, changed))
        assert not changed, f"by the oracle, the restore was not right: {changed[:3]}"
        self.counts["right restores"] += 1
        if reported or self.reading.unread:
            self.fail("differed", f"a right restore differs in {reported or self.reading.unread}")

        damages = list(subject.damages(chance))
        for words in subject.subtle if self.seed == 0 else ():
            assert self.damage(next(one for one in damages if words in one)), f"`{words}` had no effect"
        chance.shuffle(damages)
        # What cannot be read any more cannot show a further loss.
        while damages and self.counts["damages"] < subject.damages_per_round and not self.reading.unread:
            self.damage(damages.pop())
        assert self.counts["damages"], "no damage had an effect"

    def damage(self, damage):
        """Does one, and returns whether it had an effect."""
        self.subject.apply(damage)
        changed, reported = self.compare()
        self.counts["damages" if changed else "without effect"] += 1
        if changed and self.reading.unread:
            self.counts["unreadable"] += 1
        elif changed and not reported:
            self.fail("missed", f"nothing is reported after `{damage}`, which has changed {changed[0]!r:.300}")
        return bool(changed)

    def read(self):
        self.subject.machine.first = self.reading
        return self.subject.machine.read(*self.subject.readers, **self.subject.request)

    def compare(self):
        """What is lost since the last call: by the oracle, and by the reader."""
        facts, reading = self.facts, self.reading
        self.facts, self.reading = Counter(self.subject.oracle()), self.read()
        changed = [fact for fact, count in facts.items() if self.facts[fact] != count]
        return changed, self.subject.lost(reading, self.reading)

    def fail(self, outcome, words):
        self.counts[outcome] += 1
        self.errors.append(f"--seed={self.seed}: {words}")


def play(subject, seeds):
    """Plays one round for each seed, and returns the counts and the errors of them all."""
    counts, errors = Counter({"damages": 0, "missed": 0, "right restores": 0, "differed": 0}), []
    subject.start()
    for seed in seeds:
        one = Round(subject, seed)
        try:
            one.play()
        except Exception as error:
            error.add_note("\n".join([*errors, *one.errors, f"--seed={seed} repeats this round"]))
            raise
        counts.update(one.counts)
        errors += one.errors
    return counts, errors
