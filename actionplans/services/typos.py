"""Withdraw the mistyped figures of earlier days that a new report or reading corrects."""

from collections.abc import Collection, Sequence
from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.domain.falls import EarlierFigures
from actionplans.domain.replacing import find_uncovered
from actionplans.services.replacing import Pairs, append_withdrawals, withdraw_replaced

Typos = Collection[int] | None  # the ids of the earlier rows that were wrong; empty if none was, None if nobody said


def withdraw_typos(answers: Sequence[tuple[Any, Typos]], *, by: User) -> Pairs:
    """For unsaved rows of one kind, while their year is locked. Returns each with every typo that it inherits from.

    Raises ValidationError if a row is worse than an unverified figure and nobody said why, or a typo cannot go.
    """
    to_check = [(row, typos) for row, typos in answers if typos is None or typos]
    figures = EarlierFigures([row for row, _typos in to_check])
    pairs = [(row, old) for row, typos in to_check for old in find_typos(row, typos, figures)]
    mistyped = [old for _row, old in pairs]
    # A figure that the typo had replaced was given up before, and must not count again in its place.
    withdraw_replaced(find_uncovered(mistyped), by=by)
    append_withdrawals(mistyped, why=_("A later report corrected this figure."), by=by)
    return pairs


def find_typos(row: Any, typos: Typos, figures: EarlierFigures) -> list[Any]:
    fall = figures.find_fall(row)
    if fall and typos is None:
        raise ValidationError(_("Choose why this figure is worse than the earlier one."), code="fall")
    found = [old for old in fall.doubted if old.pk in (typos or ())] if fall else []
    if len(found) < len(set(typos or ())):
        text = _("The earlier reports have changed since you opened this page. Choose again.")
        raise ValidationError(text, code="changed")
    for old in found:
        if lock := figures.describe_lock(old):
            raise ValidationError(lock, code="locked")
    return found
