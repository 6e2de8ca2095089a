"""The phrases that go with a status, shared by public pages, the admin and documents."""

import datetime as dt
from fractions import Fraction
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from actionplans.facts import PlanFigures, YearFigures
from persian.jalali import format_day
from persian.numbers import number


def date_range(first: dt.date, last: dt.date) -> str:
    if first == last:
        return str(format_day(last))
    return _("%(first)s – %(last)s") % {"first": format_day(first), "last": format_day(last)}


def benchmark(figures: PlanFigures | YearFigures, day: dt.date) -> tuple[Fraction, str]:
    """The planned share to show beside a headline figure, and its dates. With nothing verified, that of ``day``."""
    if figures.has_verification and figures.comparison_dates:
        return Fraction(figures.expected or 0), date_range(*figures.comparison_dates)
    return Fraction(figures.planned or 0), date_range(day, day)


def status_note(*, last_known: Any, verified_up_to: dt.date | None, update_overdue: bool, left_out: int) -> str:
    """What a status does not say by itself; usually nothing. ``last_known`` is the label of the plan's status."""
    parts = []
    if update_overdue and verified_up_to:
        facts = {"status": last_known, "day": format_day(verified_up_to)}
        parts.append(_("Last known status: %(status)s, on %(day)s.") % facts)
    elif update_overdue:
        parts.append(_("No report has been verified."))
    elif left_out:
        text = ngettext(
            "The latest verified update leaves out %(count)s activity.",
            "The latest verified update leaves out %(count)s activities.",
            left_out,
        )
        parts.append(text % {"count": number(left_out)})
    return " ".join(parts)


def plan_note(figures: PlanFigures, last_known: Any) -> str:
    return status_note(
        last_known=last_known,
        verified_up_to=figures.verified_up_to,
        update_overdue=figures.update_overdue,
        left_out=figures.left_out,
    )
