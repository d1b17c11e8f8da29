"""Each page of the manual can be found, and whatever names a page names one that exists."""

import re
import subprocess
from collections import Counter
from pathlib import Path

import pytest

TOP = Path(__file__).parents[2]


def tracked(*patterns):
    listed = subprocess.check_output(["git", "-c", "safe.directory=*", "ls-files", "-z", *patterns], cwd=TOP, text=True)
    return [TOP / name for name in listed.split("\0") if (TOP / name).is_file()]


def prose(page):
    return re.sub(r"(?ms)^[ >]*(`{3,}).*?^[ >]*\1$", "", page.read_text())


def anchors(page):
    """As GitHub and Gitea make them from the headings."""
    titles = re.findall(r"(?m)^#+ (.*)", prose(page))
    counts = Counter(re.sub(r"\]\(.*?\)|[^\w\- ]", "", title).lower().replace(" ", "-") for title in titles)
    return {f"{anchor}-{number}" if number else anchor for anchor in counts for number in range(counts[anchor])}


def links(page):
    return [link for link in re.findall(r"\]\(([^)\s]+)\)", prose(page)) if not re.match(r"\w+:", link)]


def leads_somewhere(link, page):
    path, _, anchor = link.partition("#")
    target = page.parent / path if path else page
    return target.exists() and (not anchor or anchor in anchors(target))


@pytest.mark.parametrize("folder", [TOP / "docs", TOP / "Internals"])
def test_the_index_lists_each_page(folder):
    listed = {folder / link.partition("#")[0] for link in links(folder / "README.md")}
    assert set(folder.rglob("*.md")) - listed == {folder / "README.md"}


def test_no_link_is_broken():
    pages = {
        *TOP.glob("*.md"),
        *TOP.glob("Examples/*.md"),
        *tracked("docs/*.md", "Internals", "*/README.md", "*/COUPLINGS.md"),
    }
    broken = [
        f"{page.relative_to(TOP)}: {link}"
        for page in sorted(pages)
        for link in links(page)
        if not leads_somewhere(link, page)
    ]
    assert not broken, "\n".join(broken)


def test_each_page_that_the_product_names_exists():
    """An example names a user's file in capitals, or after a quotation mark, a slash or a backtick."""
    files = tracked("Sources", "Scripts", "Ansible", "Makefile", "Package.swift", ".gate", "Fixtures/*.yml", "docs/ci")
    missing = [
        f"{file.relative_to(TOP)}: {name}"
        for file in files
        for name in re.findall(
            r"(?<![\"/`])\b(?:docs|Internals)/[a-z0-9/-]+\.md(?:#[\w-]+)?", file.read_text(errors="replace")
        )
        if not leads_somewhere(name, TOP / "README.md")
    ]
    assert not missing, "\n".join(missing)


def test_the_check_that_contributors_are_shown_is_the_real_one():
    check = (TOP / "Sources/Judging/Judges/Checks/LoginCheck.swift").read_text()
    assert check in (TOP / "CONTRIBUTING.md").read_text() and len(check.splitlines()) <= 40
