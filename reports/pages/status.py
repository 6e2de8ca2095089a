"""The status of years and plans in words. Once a year is closed, nothing in it is “on track” any more."""

import datetime as dt
from typing import Any

from actionplans.facts import DisplayStatus, PlanFigures, Status, Timing, Unrated
from actionplans.headline import LOOKS
from actionplans.status_text import plan_note
from core import governance
from council.models import ProgramYear
from persian import jalali
from persian.numbers import number
from persian.wording import gettext as _
from persian.wording import gettext_lazy
from reports.pages.words import STATUS_WORDS

FINAL_WORDS = STATUS_WORDS | {
    Status.ON_TRACK: gettext_lazy("Almost complete"),
    Status.AT_RISK: gettext_lazy("Fell short"),
    Status.BEHIND: gettext_lazy("Fell far short"),
    Unrated.UNVERIFIED: gettext_lazy("Not verified"),
}


def is_final(year_end: dt.date, day: dt.date) -> bool:
    """Whether ``day`` ends a year that is over. Figures have their own ``is_final``, which waits for the closing."""
    return day >= year_end and bool(jalali.today() > year_end)


def status_word(status: DisplayStatus, *, final: bool) -> str:
    return str(LOOKS[status].label)


def plan_status(figures: PlanFigures) -> dict[str, str]:
    """The ``status`` and ``word`` of ``includes/status.html``, and the note that goes with them."""
    return {
        "status": figures.display_status.value,
        "word": status_word(figures.display_status, final=figures.is_final),
        "status_note": plan_note(figures, STATUS_WORDS[figures.status]),
    }


def comparison_rule(interval: int) -> list[str]:
    """How verified and planned work are compared, for “How is this calculated?” and the annual report."""
    days = Timing(interval).allowance.days
    facts = {"interval": ProgramYear.Interval(interval).label, "days": number(days), "day": number(60 + days)}
    rule = _(
        "Done and planned work are compared on the same date: each activity on the date of its newest verified "
        "report. In this year, progress is verified %(interval)s, so a report stays current for %(days)s days. An "
        "activity without a current report is compared with what was planned %(days)s days ago."
    )
    example = _(
        "Example: an activity of 200 days is verified at 30%% for day 60, when 30%% was planned. On day 110 it is "
        "still on track, as of day 60. With no further report, it says “Update overdue” after day %(day)s."
    )
    return [rule % facts, example % facts]


def status_rules() -> list[tuple[DisplayStatus, str]]:
    """Each status with its condition, in the order in which they are tried."""
    stopped = governance.gettext(
        "the council decided to stop the plan; it keeps its weight and planned curve, and its reported and "
        "verified figures stay as they were on that date"
    )
    return [
        (Status.STOPPED, stopped),
        (Status.DONE, _("100 percent has been verified")),
        (Unrated.UPDATE_OVERDUE, _("a report on unfinished work is due, and the plan has no current verified report")),
        (Status.NOT_STARTED, _("nothing is planned up to this date and nothing has been verified")),
        (Unrated.UNVERIFIED, _("work is planned, but no report has been verified")),
        (Status.ON_TRACK, _("verified is at least 95 percent of what was planned by the date of the reports")),
        (Status.AT_RISK, _("verified is at least 80 percent of that")),
        (Status.BEHIND, _("verified is less than 80 percent of that")),
    ]


def awaits_closing(year: Any) -> bool:
    """Whether an approved year is past its last day but has not been closed."""
    return year.state in {ProgramYear.State.APPROVED, ProgramYear.State.RUNNING} and is_final(year.end, year.end)


def year_state(year: Any) -> str:
    if year.state == ProgramYear.State.PLANNING and year.end < jalali.today():
        return _("ended, no progress published")
    return _("ended, not yet closed") if awaits_closing(year) else str(year.get_state_display())
