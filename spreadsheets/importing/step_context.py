"""The template context of an import's questions, problems and preview."""

from collections.abc import Iterable
from typing import Any

from spreadsheets.importing.doubts import COLUMNS_QUESTION
from spreadsheets.importing.matching_page import arrange_columns, list_fields
from spreadsheets.importing.rows import ROW_ANSWER
from spreadsheets.importing.spec import Checked, Missing
from spreadsheets.reading.columns import FILE_ANSWER, Column

PREVIEWED = 50


def build_step_context(
    checked: Checked | None,
    columns: Iterable[Column],
    heads: list[dict[str, Any]],
    *,
    is_matching: bool,
    is_refused: bool = False,
    has_own_questions: bool = False,
) -> dict[str, Any]:
    """``checked`` is None before a file is read. ``heads``: as in ``shown_heads``.

    ``is_refused``: the posted matches are shown again. ``has_own_questions``: the caller ``is_matching`` in order to
    ask something, not because the user wants to see the columns.
    """
    is_good = checked is not None and checked.is_good
    has_only_questions = checked is not None and not checked.problems and not is_good
    asks = is_matching or has_only_questions
    missing = checked.missing if checked else []
    questions = group_questions(missing)
    values = questions["value_questions"]
    lacks_column = any(one.is_column for one in missing)
    is_about_columns = lacks_column or (is_matching and not has_own_questions)
    context = arrange_columns(heads if asks else [], is_about_columns=is_about_columns, is_refused=is_refused)
    # What has to be typed, such as a plan's title, may be in a column that was taken for something else.
    context["unfolds_columns"] |= any(not one.choices for one in values)
    context |= questions | list_first_rows(checked)
    return context | {
        "checked": checked,
        "asks": asks,
        "is_matching": is_matching,
        "is_good": is_good and not is_matching,
        "shows_columns": lacks_column or bool(values) or is_matching,
        "can_match": bool(heads),
        "columns": list_fields(columns),
    }


def group_questions(missing: list[Missing]) -> dict[str, list[Missing]]:
    """Sort the questions into the page's sections."""
    about_fields = [one for one in missing if not one.name.startswith((FILE_ANSWER, ROW_ANSWER))]
    return {
        "layout_questions": [one for one in missing if one.name.startswith(FILE_ANSWER)],
        "value_questions": [one for one in about_fields if not one.is_column],
        "row_questions": [one for one in missing if one.name.startswith(ROW_ANSWER)],
        "needed_columns": [one for one in missing if one.is_column and one.name != COLUMNS_QUESTION],
    }


def list_first_rows(checked: Checked | None) -> dict[str, Any]:
    """Return the rows that the preview shows, and the number of the others."""
    rows = checked.rows if checked else []
    return {"rows": rows[:PREVIEWED], "left": max(len(rows) - PREVIEWED, 0)}
