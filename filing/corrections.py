"""Corrections of published values, shown with their date, reason and former value.

Each app registers which fields can be corrected, and when. Values that need a council decision are excluded.
"""

import datetime as dt
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import models, transaction
from django.utils.translation import gettext as _

from core.user_types import RequestUser
from filing.audit.labels import column_in_words, kind_in_words
from filing.models import ValueCorrection
from filing.services import record_change
from persian.digits import localised
from persian.jalali import format_day
from persian.private_numbers import stored_text
from persian.text import normalise

CORRECTED = "corrected"


@dataclass(frozen=True)
class Correctable:
    """``hold(pk)``: locks and returns the row.

    ``refuse(row)``: raises ValidationError if it cannot be corrected. ``follow(row, correction, by)``: updates copies
    of the value, and may return a sentence for each consequence, which the page shows before it saves. ``page(row)``:
    the redirect URL. ``editor(row)``: the page that makes its corrections, if that is not the shared correction page.
    """

    model: type[models.Model]
    fields: Sequence[str]
    permission: str
    hold: Callable[[int], Any]
    refuse: Callable[[Any], None]
    page: Callable[[Any], str]
    follow: Callable[[Any, ValueCorrection, Any], list[str] | None] = lambda row, correction, by: None
    editor: Callable[[Any], str] | None = None


@dataclass(frozen=True)
class Shown:
    """A correction formatted for display."""

    what: str
    former: str
    day: str
    reason: str


_kinds: dict[str, Correctable] = {}


def register(kind: Correctable) -> None:
    """Called in ``AppConfig.ready()``."""
    _kinds[kind.model._meta.label_lower] = kind


def find(label: str) -> Correctable | None:
    return _kinds.get(label)


def correct(*, row: Any, values: dict[str, Any], reason: str, by: RequestUser) -> Any:
    """Correct the values that changed. Raises ValidationError, by field."""
    return correct_with_consequences(row=row, values=values, reason=reason, by=by)[0]


@transaction.atomic
def correct_with_consequences(
    *, row: Any, values: dict[str, Any], reason: str, by: RequestUser
) -> tuple[Any, list[str]]:
    """``correct``, returning the corrected row and a sentence for each consequence.

    The rows are written before the values, because the database changes what is frozen for a correction only.
    """
    kind = _kinds[row._meta.label_lower]
    held = kind.hold(row.pk)
    kind.refuse(held)
    changed = {name: value for name, value in values.items() if name in kind.fields and value != getattr(held, name)}
    if not changed:
        raise ValidationError(_("You have not changed anything."), code="same")
    corrections = [write(held, name, value, reason, by) for name, value in changed.items()]
    for name, value in changed.items():
        setattr(held, name, value)
    held.clean_fields(exclude=[field.name for field in held._meta.fields if field.name not in changed])
    held.clean()
    held.save(update_fields=list(changed))
    return held, [line for correction in corrections for line in kind.follow(held, correction, by) or ()]


def write(row: Any, name: str, value: Any, reason: str, by: RequestUser) -> ValueCorrection:
    """Save the correction and its audit entry."""
    correction = ValueCorrection(
        model=row._meta.label_lower,
        object_key=str(row.key),
        row_id=row.pk,
        field=name,
        former=as_text(stored_text(getattr(row, name))),  # the database compares it with the column
        value=as_text(value),
        reason=normalise(reason),
        by_id=by.pk if by else None,
    )
    correction.full_clean(exclude=["by"])
    correction.save(force_insert=True)
    why = f"{name}: {correction.former} → {correction.value}. {correction.reason}"
    record_change(row, by=by, old=getattr(row, "state", ""), new=CORRECTED, why=why)
    return correction


def as_text(value: Any) -> str:
    """Serialise a value for storage and comparison; dates and times in ISO format."""
    if value is None:
        return ""
    return value.isoformat() if isinstance(value, dt.date | dt.time) else str(value)


def corrections_of(row: models.Model, *parts: models.QuerySet[Any]) -> list[Shown]:
    """The corrections of a row and its ``parts``, oldest first. One query."""
    own = models.Q(model=row._meta.label_lower, row_id=row.pk)
    for rows in parts:
        own |= models.Q(model=rows.model._meta.label_lower, row_id__in=rows.order_by().values("pk"))
    found = ValueCorrection.objects.filter(own).order_by("pk")
    return [shown(one, is_part=one.model != row._meta.label_lower) for one in found]


def shown(correction: ValueCorrection, *, is_part: bool = False) -> Shown:
    what = str(column_in_words(correction.model, correction.field))
    if is_part:
        number = localised(correction.object_key.rpartition("/")[2].lstrip("i"))
        what = _("%(part)s %(number)s, %(what)s") % {
            "part": kind_in_words(correction.model), "number": number, "what": what,
        }  # fmt: skip
    return Shown(
        what=what,
        former=value_in_words(correction.model, correction.field, correction.public_former),
        day=format_day(correction.at),
        reason=correction.reason,
    )


def value_in_words(label: str, field: str, text: str) -> str:
    """Format a former value; a dash if it was empty."""
    column = apps.get_model(label)._meta.get_field(field)
    if not text:
        return "—"
    if isinstance(column, models.DateField):
        return format_day(dt.date.fromisoformat(text))
    return localised(text) if isinstance(column, models.TimeField) else text
