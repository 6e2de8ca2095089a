"""What the matching page shows first, and what it folds away."""

from collections.abc import Iterable
from typing import Any

from spreadsheets.reading.columns import UNANSWERED, Column


def arrange_columns(sheets: list[dict[str, Any]], *, is_about_columns: bool, is_refused: bool) -> dict[str, Any]:
    """Return the page's context. ``sheets``: from ``shown_heads``.

    Unless the page ``is_about_columns``, it asks something else, and the user has seen the unmatched ones already.
    """
    arranged = []
    for sheet in sheets:
        heads = [head for head in sheet["heads"] if not head.get("is_repeat")]
        to_choose = [head for head in heads if is_about_columns and "fitting" in head]
        settled = [head for head in heads if head not in to_choose]
        arranged.append(sheet | {"to_choose": to_choose, "settled": settled})
    has_choices = any(sheet["to_choose"] for sheet in arranged)
    unfolds_all = is_refused or (is_about_columns and not has_choices)
    has_weak_guess = any(head.get("is_vague") for sheet in sheets for head in sheet["heads"])
    return {
        "matched": arranged,
        "has_choices": has_choices,
        "has_settled": any(sheet["settled"] for sheet in arranged),
        "has_top_rows": any(sheet.get("top") for sheet in arranged),
        "unfolds_columns": unfolds_all or (has_choices and has_weak_guess),
        "unfolds_rows": unfolds_all or (has_choices and any(map(has_unknown_headings, sheets))),
    }


def has_unknown_headings(sheet: dict[str, Any]) -> bool:
    """Whether no column has a field, which suggests that the headings are in another row or missing."""
    return bool(sheet["heads"]) and all(head["name"] in ("", UNANSWERED) for head in sheet["heads"])


def list_fields(columns: Iterable[Column]) -> list[tuple[str, str]]:
    """Return each field's name with its text in the list boxes."""
    return [(one.name, f"{one.shown_title} ({one.note})" if one.note else one.shown_title) for one in columns]
