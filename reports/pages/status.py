"""The status of years and plans in words. Once a year's last day has passed, nothing in it is “on track” any more."""

import datetime as dt
from typing import Any

from actionplans.arithmetic import Status
from council.models import ProgramYear
from persian import jalali
from persian.wording import gettext as _
from persian.wording import gettext_lazy
from reports.pages.words import STATUS_WORDS

FINAL_WORDS = STATUS_WORDS | {
    Status.ON_TRACK: gettext_lazy("Almost complete"),
    Status.AT_RISK: gettext_lazy("Fell short"),
    Status.BEHIND: gettext_lazy("Fell far short"),
}


def is_final(year_end: dt.date, day: dt.date) -> bool:
    """Whether figures for ``day`` are the outcome of a year that is over."""
    return day >= year_end and bool(jalali.today() > year_end)


def status_word(status: Status, *, final: bool) -> str:
    return str((FINAL_WORDS if final else STATUS_WORDS)[status])


def awaits_closing(year: Any) -> bool:
    """Whether an approved year is past its last day but has not been closed."""
    return year.state in {ProgramYear.State.APPROVED, ProgramYear.State.RUNNING} and is_final(year.end, year.end)


def year_state(year: Any) -> str:
    if year.state == ProgramYear.State.PLANNING and year.end < jalali.today():
        return _("ended, no progress published")
    return _("ended, not yet closed") if awaits_closing(year) else str(year.get_state_display())
