"""The user's answers in the import wizard: column mapping, missing values and the meaning of unknown words."""

from collections.abc import Iterable, Mapping
from typing import Any

from django.core.exceptions import ValidationError
from django.http import QueryDict
from django.utils.translation import gettext as _

from spreadsheets.importing.spec import Answers
from spreadsheets.reading.columns import Column, head_key

VALUE = "value-"
UNANSWERED = "?"  # the option that is selected at first; '' leaves a word out
LEAVE_OUT_REST = "leave-out-rest"


def take_answers(
    said: QueryDict, answers: Answers, columns: Mapping[str, Column], sheets: Iterable[tuple[str, list[dict[str, Any]]]]
) -> None:
    """Add the submitted data to ``answers``. ``sheets``: the kind of each, and its ``Table.shown()``.

    A column counts as matched by hand only if the person changed it. Raises ValidationError when two headings map to
    the same column.
    """
    for number, (kind, heads) in enumerate(sheets):
        chosen = [(head, said.get(f"column-{number}-{head['place']}")) for head in heads]
        changed = {head_key(head["head"]): name for head, name in chosen if name != head["name"]}
        changed_to = {key: name for key, name in changed.items() if name is not None and name in ("", *columns)}
        names = [name for _head, name in chosen]
        if any(name and names.count(name) > 1 and columns[name].join is None for name in changed_to.values()):
            raise ValidationError(
                _("Two columns cannot be used for the same field. Choose “not needed” for one of them.")
            )
        answers.heads.setdefault(kind, {}).update(changed_to)
    typed = {name.removeprefix(VALUE): str(said[name]).strip() for name in said if name.startswith(VALUE)}
    answers.values = {name: text for name, text in (answers.values | typed).items() if text}
    for place, (column, text) in enumerate(zip(said.getlist("word-of"), said.getlist("word"), strict=False)):
        meaning = said.get(f"meaning-{place}", "")
        if column in columns and (meaning != UNANSWERED or LEAVE_OUT_REST in said):
            answers.words.setdefault(column, {})[text] = "" if meaning == UNANSWERED else meaning
