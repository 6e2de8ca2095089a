"""Search entries for the portal's own pages.

Each app lists its pages with bilingual keywords in ``known_pages.toml``. They are stored as rows so that staff can edit
the keywords; unedited ones follow the file.
"""

import tomllib
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from django.apps import apps

from persian.text import normalise
from search.models import PortalPage

FILE = "known_pages.toml"
GIVEN = ("title", "title_en", "text", "text_en", "given_words", "of_year")


@dataclass(frozen=True)
class KnownPage:
    """``name``: the URL name, which takes the home page's year if ``of_year``. ``words``: comma-separated keywords."""

    name: str
    title: str
    title_en: str
    text: str
    text_en: str
    words: str
    of_year: bool = False


def known_pages() -> Iterator[KnownPage]:
    for room in apps.get_app_configs():
        file = Path(room.path, FILE)
        if file.is_file():
            for row in tomllib.loads(file.read_text(encoding="utf-8"))["page"]:
                yield KnownPage(**row)


def refresh_pages() -> None:
    """Write the rows whose page changed, and take out those whose page is gone. One query where nothing changed."""
    rows = {row.name: row for row in PortalPage.objects.all()}
    known = set()
    for page in known_pages():
        known.add(page.name)
        row = rows.get(page.name) or PortalPage(name=page.name)
        words = normalise(page.words, one_line=True)
        facts = (page.title, page.title_en, page.text, page.text_en, words, page.of_year)
        if row.pk and facts == tuple(getattr(row, name) for name in GIVEN):
            continue
        if row.words == row.given_words:
            row.words = words
        for name, value in zip(GIVEN, facts, strict=True):
            setattr(row, name, value)
        row.save()
    if gone := rows.keys() - known:
        PortalPage.objects.filter(name__in=gone).delete()
