"""The user's answers in the import wizard: column mapping, missing values and the meaning of unknown words."""

from collections.abc import Container, Iterable, Mapping
from typing import Any

from django.http import QueryDict

from spreadsheets.importing.matching import take_matches
from spreadsheets.importing.spec import Answers
from spreadsheets.reading.columns import UNANSWERED, Column
from spreadsheets.reading.sheets import Kind

VALUE = "value-"
OTHER = "other-"
LEAVE_OUT_REST = "leave-out-rest"


def typed_others(said: QueryDict) -> dict[str, str]:
    """What was typed beside the choices of each question."""
    texts = {name.removeprefix(OTHER): str(said[name]).strip() for name in said if name.startswith(OTHER)}
    return {name: text for name, text in texts.items() if text}


def take_answers(
    said: QueryDict,
    answers: Answers,
    columns: Mapping[str, Column],
    sheets: Iterable[tuple[str, list[dict[str, Any]]]] = (),
    unknown: Container[tuple[str, str]] | None = None,
) -> None:
    """Add the submitted values and meanings to ``answers``.

    ``sheets``: the kind and ``Table.shown()`` of each, for callers that do not use ``take_matches`` themselves.
    ``unknown``: the columns and words that “skip all” applies to; by default all that the page asked about.
    """
    for number, (kind, heads) in enumerate(sheets):
        take_matches(said, answers, [Kind(kind, "", tuple(columns.values()))], [{"number": number, "heads": heads}])
    typed = {name.removeprefix(VALUE): str(said[name]).strip() for name in said if name.startswith(VALUE)}
    typed |= typed_others(said)
    answers.values = {name: text for name, text in (answers.values | typed).items() if text}
    for place, (column, text) in enumerate(zip(said.getlist("word-of"), said.getlist("word"), strict=False)):
        meaning = said.get(f"meaning-{place}", "")
        is_left_out = LEAVE_OUT_REST in said and (unknown is None or (column, text) in unknown)
        if column in columns and (meaning != UNANSWERED or is_left_out):
            answers.words.setdefault(column, {})[text] = "" if meaning == UNANSWERED else meaning
