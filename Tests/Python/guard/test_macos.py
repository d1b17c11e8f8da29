"""macOS may abort a forked process that calls the system's resolver, and Ansible's workers are forks."""

# Python runs a module of this name as it starts.
ABORTS_IN_A_FORK = """
import os, pathlib, socket

def forbid():
    pathlib.Path.home().joinpath("forked").touch()
    socket.getaddrinfo = lambda *arguments, **options: os.abort()

os.register_at_fork(after_in_child=forbid)
"""


def test_a_name_is_resolved_outside_the_worker(laptop):
    run = laptop.play(
        "{debug: , delegate_to: staging}",
        "{debug: , delegate_to: shop}",
        files={"python/sitecustomize.py": ABORTS_IN_A_FORK},
        env={"PYTHONPATH": f"{laptop.home}/python"},
    )
    assert (laptop.home / "forked").exists()
    run.refused("play.yml:7 was not run", "delegate_to says `shop`")


def test_a_lookup_that_cannot_be_made_is_refused(laptop):
    run = laptop.play(
        "{debug: , delegate_to: staging}",
        files={"python/sitecustomize.py": "import sys; sys.executable = '/bin/false'"},
        env={"PYTHONPATH": f"{laptop.home}/python"},
    )
    run.refused("/bin/false failed to look up a host's name")
