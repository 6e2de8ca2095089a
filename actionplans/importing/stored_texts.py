"""The texts of stored reports or readings, so that a file does not publish again what was taken back or withheld."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any

from django.utils.translation import gettext_lazy

from filing.withholding import Withheld

REMOVED_BEFORE = gettext_lazy("Left out, because it was removed or changed before: “%(text)s”")


def read_stored_texts(rows: Any, names: Sequence[str]) -> dict[tuple[int, str], bool]:
    """Return, by activity or indicator and text, whether the public can still read it on any of these rows."""
    stored = list(
        rows.without_undone_imports().with_retracted().values("pk", "is_retracted", rows.subject_field, *names)
    )
    masked = Withheld().mask_values(rows.model, map(dict, stored))
    texts: dict[tuple[int, str], bool] = defaultdict(bool)
    for row, public in zip(stored, masked, strict=True):
        for name in names:
            texts[row[rows.subject_field], row[name]] |= public[name] == row[name]
    return dict(texts)
