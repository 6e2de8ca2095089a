"""Read the text of any page or file, to compare what several of them say."""

import re
from html import unescape
from typing import Any

from django.test import Client
from django.utils.html import strip_tags

from accounts.models import User
from council.models import ProgramYear
from editions.domain.todo import tasks_of
from editions.services import begin_edition, freeze_edition, write_note
from tests.editions.build_editions import publish
from tests.editions.read_outputs import book_of, words_of
from tests.support.word_text import Word


def text_at(client: Client, url: str) -> str:
    response = client.get(url)
    assert response.status_code == 200, url
    content, kind = response.getvalue(), url.rpartition(".")[2]
    if kind == "xlsx":
        return str([list(sheet.values) for sheet in book_of(content)])
    if kind in ("pdf", "docx"):
        return words_of(content) if kind == "pdf" else Word(content).text()
    return unescape(strip_tags(content.decode()))


def squeezed(surfaces: dict[str, Any]) -> dict[str, str]:
    return {name: re.sub(r"\s", "", str(text)) for name, text in surfaces.items()}


def missing(phrases: list[str], surfaces: dict[str, Any]) -> list[tuple[str, str]]:
    texts = squeezed(surfaces)
    return [(name, phrase) for name, text in texts.items() for phrase in phrases if phrase.replace(" ", "") not in text]


def publish_report(by: User) -> list[str]:
    """Return the kinds of note that it asked for."""
    edition = begin_edition(year=ProgramYear.objects.get(), by=by)
    tasks = tasks_of(edition)
    for task in tasks:
        write_note(
            edition=edition, kind=task.kind, subject=task.subject, reason="Rain", corrective_action="Wait", by=by
        )
    publish(freeze_edition(edition=edition, by=by))
    return [task.kind for task in tasks]
