"""Correcting a slip in what is public already, the same way everywhere: the right value takes its place, and beside it
stand the day, the reason and the former value.

A room registers what of its rows can be corrected, and when; what a decision alone may change is not among it.
"""

import datetime as dt
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import models, transaction
from django.utils.translation import gettext as _

from filing.audit.labels import column_in_words, kind_in_words
from filing.models import ValueCorrection
from filing.services import record_change
from persian.digits import localised
from persian.jalali import format_day
from persian.text import normalise

CORRECTED = "corrected"


@dataclass(frozen=True)
class Correctable:
    """``hold(pk)``: the row, locked as its room does it. ``refuse(row)``: raises ValidationError while it is no slip to
    correct here. ``follow(row, correction, by)``: updates what else says the same, and may return a sentence for
    each consequence, which the page shows before it saves. ``page(row)``: where the person goes on.
    ``editor(row)``: the page that makes its corrections, if that is not the shared correction page.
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
    """A correction in words, for the place beside the right value."""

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


def correct(*, row: Any, values: dict[str, Any], reason: str, by: Any) -> Any:
    """Put the right values in their place; what did not change is left alone. Raises ValidationError, by field."""
    return correct_with_consequences(row=row, values=values, reason=reason, by=by)[0]


@transaction.atomic
def correct_with_consequences(*, row: Any, values: dict[str, Any], reason: str, by: Any) -> tuple[Any, list[str]]:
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


def write(row: Any, name: str, value: Any, reason: str, by: Any) -> ValueCorrection:
    """The row that stands beside the value, with its line in the book."""
    correction = ValueCorrection(
        model=row._meta.label_lower,
        object_key=str(row.key),
        row_id=row.pk,
        field=name,
        former=as_text(getattr(row, name)),
        value=as_text(value),
        reason=normalise(reason),
        by=by,
    )
    correction.full_clean(exclude=["by"])
    correction.save(force_insert=True)
    why = f"{name}: {correction.former} → {correction.value}. {correction.reason}"
    record_change(row, by=by, old=getattr(row, "state", ""), new=CORRECTED, why=why)
    return correction


def as_text(value: Any) -> str:
    """As the row keeps it, and as the database compares it: days and times in ISO form."""
    if value is None:
        return ""
    return value.isoformat() if isinstance(value, dt.date | dt.time) else str(value)


def corrections_of(row: models.Model, *parts: models.QuerySet[Any]) -> list[Shown]:
    """What was corrected in a row, oldest first, and in rows that are parts of it, which are named. One query."""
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
        former=value_in_words(correction.model, correction.field, correction.former),
        day=format_day(correction.at),
        reason=correction.reason,
    )


def value_in_words(label: str, field: str, text: str) -> str:
    """A former value as people read it; a dash where nothing stood."""
    column = apps.get_model(label)._meta.get_field(field)
    if not text:
        return "—"
    if isinstance(column, models.DateField):
        return format_day(dt.date.fromisoformat(text))
    return localised(text) if isinstance(column, models.TimeField) else text
