"""guarded-plays.py FOLDER: every play of the playbooks in FOLDER begins with the guard against prod, and nothing weakens it.

What is wrong is printed, one line each, with exit status 1. Run it with the Python that Ansible is installed for.
"""

import sys
from pathlib import Path

from ansible.parsing.dataloader import DataLoader

GUARD = {"import_tasks": "tasks/guard.yml", "tags": "always"}
COLLECTION = "recovery_drills.guard.refuse_prod"
# Keywords with which a play would go on after the guard failed, or would not run the guard first and once.
WEAKENING = ("ignore_errors", "ignore_unreachable", "any_errors_fatal", "max_fail_percentage", "strategy")


def wrong_with_guard(tasks):
    """What is wrong with tasks/guard.yml itself."""
    alone = isinstance(tasks, list) and len(tasks) == 1 and set(tasks[0]) - {"name"} in ({"refuse_prod"}, {COLLECTION})
    if not alone:
        yield "must be one task: a name and refuse_prod, with nothing that skips or forgives it"


def first_task(play):
    """The task that runs first, without its name. Roles run before `tasks`."""
    tasks = play.get("pre_tasks") or (None if play.get("roles") else play.get("tasks")) or [{}]
    return {key: value for key, value in tasks[0].items() if key != "name"}


def wrong_with_play(play):
    first = first_task(play)
    from_collection = set(first) == {COLLECTION, "tags"} and first["tags"] in ("always", ["always"])
    if first != GUARD and not from_collection:
        yield ("its first pre-task must be { %s: , tags: always } or { import_tasks: tasks/guard.yml, tags: always }, "
               "and nothing more" % COLLECTION)
    # Facts are gathered before any pre-task, so the play would connect to a host before the guard has run.
    if play.get("gather_facts") is not False:
        yield "must say `gather_facts: false`, since facts are gathered before the guard; use setup: in a task"
    for key in WEAKENING:
        if key in play:
            yield "may not say `%s`: it weakens the guard" % key


def complaints(folder):
    loader = DataLoader()
    imported = False
    for path in sorted(folder.glob("*.y*ml")):
        for number, play in enumerate(loader.load_from_file(str(path)) or [], 1):
            if not isinstance(play, dict) or not ({"hosts", "import_playbook", "ansible.builtin.import_playbook"} & set(play)):
                yield path, "entry %d" % number, "is no play and imports none"
            elif "hosts" in play:
                imported = imported or first_task(play) == GUARD
                for wrong in wrong_with_play(play):
                    yield path, "play `%s`" % play.get("name", number), wrong
    guard = folder / "tasks" / "guard.yml"
    if imported or guard.exists():
        for wrong in wrong_with_guard(loader.load_from_file(str(guard)) if guard.exists() else None):
            yield guard, "the guard", wrong


found = list(complaints(Path(sys.argv[1])))
for path, what, wrong in found:
    print("%s: %s %s" % (path, what, wrong), file=sys.stderr)
sys.exit(1 if found else 0)
