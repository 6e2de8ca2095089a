"""The user's answers in the import wizard: missing values and the meaning of unknown words."""

from collections.abc import Container, Mapping

from django.http import QueryDict

from persian.text import normalise
from spreadsheets.importing.additions import NEW
from spreadsheets.importing.spec import Answers
from spreadsheets.reading.columns import UNANSWERED, Column

VALUE = "value-"
OTHER = "other-"
NEW_VALUE = "new-value-"
NEW_MEANING = "new-meaning-"
LEAVE_OUT_REST = "leave-out-rest"


def take_answers(
    said: QueryDict,
    answers: Answers,
    columns: Mapping[str, Column],
    unknown: Container[tuple[str, str]] | None = None,
) -> None:
    """Add the submitted values and meanings to ``answers``.

    ``unknown``: the columns and words that “skip all” applies to; by default all that the page asked about.
    """
    chosen = {name.removeprefix(VALUE): str(said[name]).strip() for name in said if name.startswith(VALUE)}
    answers.values = {name: text for name, text in (answers.values | chosen).items() if text}
    for place, (column, text) in list_asked_words(said, columns).items():
        meaning = said.get(f"meaning-{place}", "")
        is_left_out = LEAVE_OUT_REST in said and (unknown is None or (column, text) in unknown)
        if meaning != UNANSWERED or is_left_out:
            answers.words.setdefault(column, {})[text] = "" if meaning == UNANSWERED else meaning
    take_typed(said, answers, columns)


def take_typed(said: QueryDict, answers: Answers, columns: Mapping[str, Column]) -> None:
    """Add what was typed beside a question's choices, which wins over them."""
    answers.values |= read_boxes(said, OTHER)
    answers.values |= {question: NEW + name for question, name in read_boxes(said, NEW_VALUE).items()}
    names = read_boxes(said, NEW_MEANING)
    for place, (column, text) in list_asked_words(said, columns).items():
        if name := names.get(str(place)):
            answers.words.setdefault(column, {})[text] = NEW + name


def read_boxes(said: QueryDict, prefix: str) -> dict[str, str]:
    boxes = (name for name in said if name.startswith(prefix))
    texts = {name.removeprefix(prefix): normalise(str(said[name]), one_line=True) for name in boxes}
    return {name: text for name, text in texts.items() if text}


def list_asked_words(said: QueryDict, columns: Mapping[str, Column]) -> dict[int, tuple[str, str]]:
    """Return the column and the word of each question, by its place on the page."""
    pairs = zip(said.getlist("word-of"), said.getlist("word"), strict=False)
    return {place: (column, text) for place, (column, text) in enumerate(pairs) if column in columns}
