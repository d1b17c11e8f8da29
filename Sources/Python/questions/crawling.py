"""Chooses which pages of a site are asked: those that show old data or have a form, and otherwise the nearest."""

import time
from collections.abc import Callable, Iterable

from asking import TOO_LATE, in_parallel
from web import NUMBER, Page

# Internals/changes.md states these.
MOST_PAGES, MOST_NEW_PAGES, MOST_EXPLORED = 40, 10, 120
BATCH = 12


def shape(url: str) -> str:
    """What the pages of two rows have in common, such as `/invoice?id=0`."""
    *site, target = url.split("/", 3)
    return "/".join([*site, NUMBER.sub("0", target)])


class Crawl:
    """`fetch` gets one page, and `width` says how many at once. With `is_sparing`, one page of each shape is enough."""

    def __init__(self, fetch: Callable[[str], Page], seconds: float, width: int, is_sparing: bool = False) -> None:
        self.fetch, self.seconds, self.width, self.is_sparing = fetch, seconds, width, is_sparing
        self.began = time.monotonic()
        self.pages: dict[str, Page] = {}
        # The page on which each link was first found.
        self.parents: dict[str, str] = {}
        self.shapes: set[str] = set()

    def get(self, urls: list[str]) -> None:
        def in_time(url: str) -> Page:
            # A site that hangs must not cost the timeout of each of its pages.
            return self.fetch(url) if time.monotonic() < self.began + self.seconds else Page("silent", TOO_LATE)

        self.pages |= dict(zip(urls, in_parallel(in_time, urls, self.width), strict=True))
        self.shapes.update(map(shape, urls))
        for url in urls:
            for link in self.pages[url].links:
                self.parents.setdefault(link, url)

    def next_links(self) -> list[str]:
        """The same page for another row, or in another order or language, would crowd out the others."""
        links = [link for link in self.parents if link not in self.pages]
        # A link whose text is a value leads to its row, and one such link of each page is enough.
        firsts = {page.links_of_rows[0] for page in self.pages.values() if page.links_of_rows}
        further = {link for page in self.pages.values() for link in page.links_of_rows} - firsts
        links.sort(key=lambda link: (link not in firsts, link in further))
        paths = {one.partition("?")[0] for one in self.shapes}
        new_paths = first_of_each(links, lambda link: shape(link).partition("?")[0], paths)
        new_shapes = first_of_each(links, shape, self.shapes)
        # An app may have one path for all its pages, so a batch is filled with new shapes.
        return list(dict.fromkeys(new_paths + new_shapes[: BATCH // 3])) or ([] if self.is_sparing else links)

    def follow(self, most: int, share_of_time: float = 1) -> None:
        while time.monotonic() < self.began + self.seconds * share_of_time:
            if not (links := self.next_links()[: max(0, min(BATCH, most - len(self.pages)))]):
                return
            self.get(links)

    def choose(self, entrances: list[str], has_tables: bool) -> dict[str, Page]:
        """Looks at more pages than it keeps. A page comes with those that lead to it, which show that it is linked."""
        self.get(entrances)
        self.follow(MOST_PAGES)
        self.follow(MOST_EXPLORED if has_tables else 0, share_of_time=0.5)
        kept, known = dict.fromkeys(entrances), set[object]()
        with_data = [url for url, page in self.pages.items() if page.shows]
        with_forms = [url for url, page in self.pages.items() if page.forms]
        for must_be_new, urls in (True, with_data), (True, with_forms), (False, with_data), (False, list(self.pages)):
            for url in urls:
                way = [url]
                while way[-1] not in kept:
                    way.append(self.parents[way[-1]])
                offers = self.pages[url].forms if urls is with_forms else self.pages[url].shows
                if not (must_be_new and known.issuperset(offers)) and len(kept) + len(way) - 1 <= MOST_PAGES:
                    kept |= dict.fromkeys(way)
                    known.update(offers)
        return {url: page for url, page in self.pages.items() if url in kept}

    def repeat(self, urls: list[str], explored: list[str]) -> dict[str, Page]:
        """Gets the pages of the base, and some that are new."""
        self.shapes.update(explored)
        self.get(urls)
        self.follow(len(urls) + MOST_NEW_PAGES)
        return self.pages


def first_of_each(links: list[str], kind: Callable[[str], str], known: Iterable[str]) -> list[str]:
    found = dict.fromkeys(known, "")
    for link in links:
        found.setdefault(kind(link), link)
    return list(filter(None, found.values()))
