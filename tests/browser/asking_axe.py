"""Asking axe-core about a page, and only about what it has not seen.

Most of a page stands on others too: head and foot, navigation, the second row of a table. axe takes as long as all else
that the browser does, so it is asked only where a page holds an element of a kind that it has not seen. What it found
right is kept in ``.run/tests`` for the other processes and later runs, until a style sheet, axe or the browser changes.
"""

import hashlib
from functools import cache
from pathlib import Path

from axe_playwright_python.base import AXE_FILE_PATH

from tests.browser.serving import AXE
from tests.support.live import ROOT

KEPT = ROOT / ".run" / "tests"
RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]
OPTIONS = {"runOnly": RULES, "resultTypes": ["violations"], "preload": False, "selectors": False, "iframes": False}
SCRIPT = (Path(__file__).parent / "asking_axe.js").read_text()


class Right:
    """The kinds in which axe found nothing, one a line of a file that several processes read and write."""

    def __init__(self, file):
        self.file, self.kinds, self.read_to = file, {""}, 0

    def read(self):
        """What has come since the last time."""
        if self.file.exists():
            with self.file.open("rb") as lines:
                lines.seek(self.read_to)
                news = lines.read()
            self.read_to += len(news)
            self.kinds.update(news.decode().split("\n"))
        return self.kinds

    def add(self, kinds):
        news = set(kinds) - self.kinds
        with self.file.open("ab", buffering=0) as lines:  # in one piece, whoever else writes
            lines.write("\n".join(["", *news, ""]).encode())


@cache
def right_in(browser):
    """For this version of the browser; what was kept under another digest goes."""
    parts = [browser.encode(), repr(OPTIONS).encode(), SCRIPT.encode(), AXE_FILE_PATH.read_bytes()]
    styles = [file.read_bytes() for file in sorted((ROOT / "static").rglob("*.css"))]
    digest = hashlib.sha256(b"\0".join(parts + styles)).hexdigest()[:16]
    file = KEPT / f"axe-{digest}.txt"
    KEPT.mkdir(parents=True, exist_ok=True)
    for old in set(KEPT.glob("axe-*")) - {file}:
        old.unlink(missing_ok=True)
    return Right(file)


def ask_axe(page):
    """What axe-core finds, as ``rule: the elements``; an empty list is the only good answer."""
    right = right_in(page.context.browser.version)
    kinds = page.evaluate(f"{SCRIPT}.kinds()")
    known = right.read()
    news = {group: new_ones(them, known) for group, them in kinds.items()}
    if not any(map(any, news.values())):
        return []
    found = page.evaluate(f"what => {SCRIPT}.ask(what)", {"address": AXE, "options": OPTIONS, "news": news})
    if not found:
        right.add(kind for group in kinds.values() for kind in group)
    return found


def new_ones(kinds, known):
    """Of each element whether its kind is new; of those that stand here twice the first one is."""
    met = set()
    return [not (kind in known or kind in met or met.add(kind)) for kind in kinds]
