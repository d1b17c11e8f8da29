"""The generator must be able to fail."""

import generator


class Notes(generator.Subject):
    readers = ("folders",)
    request = {"folders": ["/srv/read"]}

    def start(self):
        self.machine.run("mkdir /srv/read /srv/unread")

    def fill(self, random):
        self.machine.run(f"echo {random.random()} | tee /srv/read/note /srv/unread/note")

    def restore(self, random):
        self.machine.run("chmod 600 /srv/read/note")

    def damages(self, random):
        return ["echo x >/srv/read/note", "echo x >/srv/unread/note", "echo x >/srv/read/new"]

    def oracle(self):
        return self.machine.run("grep -r . /srv").splitlines()


def test_it_names_a_missed_damage_and_a_restore_that_differs_with_their_seed(machine):
    counts, (differed, missed) = generator.play(Notes(machine), [7])
    assert counts == {"damages": 2, "missed": 1, "without effect": 1, "right restores": 1, "differed": 1}
    assert differed == "--seed=7: a right restore differs in {'file /srv/read/note': ['mode']}"
    assert missed.startswith("--seed=7: nothing is reported after `echo x >/srv/unread/note`")
