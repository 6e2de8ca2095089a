"""One verdict, two figures and one date: what every page, dashboard, badge and new document says of progress."""

import datetime as dt
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from typing import Any, NamedTuple

from django.utils.safestring import SafeString
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext, pgettext, pgettext_lazy

from actionplans.domain.progress.facts import (
    ActivityFigures,
    DisplayStatus,
    Outcome,
    PlanFigures,
    Status,
    Unrated,
    YearFigures,
)
from actionplans.domain.progress.status_rules import shows_latest
from core import governance
from core.charts.bars import meter
from persian import jalali
from persian.numbers import number, percent, rounded_percent, with_percent_sign

Percent = Fraction | Decimal


class Look(NamedTuple):
    label: Any
    tone: str  # on public pages: ``st--{tone}``
    icon: str  # in the sprite: ``s-{icon}``
    admin_tone: str


# In the order in which counts of plans are listed.
LOOKS: dict[DisplayStatus, Look] = {
    Status.DONE: Look(pgettext_lazy("status of a plan", "Completed"), "done", "done", "done"),
    Status.ON_TRACK: Look(gettext_lazy("On track"), "ok", "ok", "ok"),
    Unrated.IN_PROGRESS: Look(pgettext_lazy("status of a plan", "In progress"), "part", "half", "run"),
    Status.AT_RISK: Look(gettext_lazy("At risk"), "risk", "risk", "risk"),
    Status.BEHIND: Look(gettext_lazy("Behind schedule"), "late", "late", "late"),
    Outcome.ALMOST_COMPLETE: Look(gettext_lazy("Almost complete"), "part", "ok", "stop"),
    Outcome.MOSTLY_DONE: Look(gettext_lazy("Mostly done"), "part", "most", "stop"),
    Outcome.PARTLY_DONE: Look(gettext_lazy("Partly done"), "part", "half", "stop"),
    Outcome.NOT_DONE: Look(pgettext_lazy("status of a plan", "Not done"), "none", "none", "stop"),
    Unrated.AWAITING: Look(gettext_lazy("Awaiting verification"), "none", "glass", "draft"),
    Unrated.UPDATE_OVERDUE: Look(gettext_lazy("Update overdue"), "none", "wait", "draft"),
    Unrated.UNVERIFIED: Look(pgettext_lazy("status of a plan", "Not verified"), "none", "none", "draft"),
    Unrated.NO_FINAL_REPORT: Look(gettext_lazy("No verified final report"), "none", "wait", "draft"),
    Unrated.NO_REPORT: Look(gettext_lazy("No report yet"), "none", "none", "draft"),
    Status.NOT_STARTED: Look(gettext_lazy("Not started"), "none", "none", "draft"),
    Status.STOPPED: Look(gettext_lazy("Stopped"), "stop", "stop", "stop"),
}
LATE = (Status.BEHIND, Status.AT_RISK)


def shown_percent(value: Percent | None) -> str:
    """“48.8%”, but “0%” and “100%”; a dash for None."""
    return str(with_percent_sign(number(int(value)) if value is not None and value in (0, 100) else percent(value)))


def shown_day(day: dt.date, *, with_year: bool = False) -> str:
    """The year is left out if it is the current Iranian one."""
    is_short = not with_year and jalali.year_of(day) == jalali.year_of(jalali.today())
    text = str(jalali.format_day(day))
    return text.rpartition(" ")[0] if is_short else text


@dataclass(frozen=True)
class Headline:
    """The fields are plain values, None where they are not shown. The properties are texts in the active language."""

    status: DisplayStatus
    done: Percent | None = None
    expected: Percent | None = None
    reported: Percent | None = None  # where nothing is verified, and always labelled so
    day: dt.date | None = None  # of the newest verified report, or else of the newest report
    is_stale: bool = False  # unverified, and overdue as well
    last_known: Status | None = None
    covers: tuple[int, int] | None = None  # of a plan's activities, or of a year's plans
    is_amended: bool = False
    first_approved: Percent | None = None
    without_final_report: int = 0  # plans of a closed year
    is_year: bool = False
    is_final: bool = False
    with_year: bool = False  # in dates, for what may be read in another year
    latest: Percent | None = None  # including unverified reports, where that follows ``done``

    @property
    def look(self) -> Look:
        return LOOKS[self.status]

    @property
    def label(self) -> str:
        return str(self.look.label)

    @property
    def is_reported_only(self) -> bool:
        return self.status == Unrated.UNVERIFIED and self.done is None

    @property
    def is_rated(self) -> bool:
        """Whether the API's status is one that the headline gives."""
        return isinstance(self.status, Status) or self.last_known is not None

    def allows_status(self, status: str) -> bool:
        """Whether a download gives the API's status. Its column keeps “Completed” for work verified as complete."""
        return self.is_rated or status == Status.DONE

    def allows_planned(self, *, has_schedule: bool) -> bool:
        """Whether a download may give planned and expected figures."""
        return has_schedule or self.expected is not None

    @property
    def leads_with_figure(self) -> bool:
        has_no_verdict = self.is_final or self.status == Unrated.IN_PROGRESS
        return self.is_reported_only or (self.is_year and has_no_verdict and self.done is not None)

    @property
    def has_latest_in_sentence(self) -> bool:
        """A closed year has no verdict to warn the reader, so its sentence gives both figures."""
        return self.leads_with_figure and self.latest is not None

    @property
    def title(self) -> str:
        """The verdict, or the figure that takes its place."""
        if not self.leads_with_figure:
            return self.label
        return shown_percent(self.reported if self.done is None else self.done)

    @property
    def done_percent(self) -> str:
        return "" if self.done is None else shown_percent(self.done)

    @property
    def expected_percent(self) -> str:
        return "" if self.expected is None else shown_percent(self.expected)

    @property
    def done_text(self) -> str:
        """What follows the title."""
        if self.is_reported_only:
            return _("reported by the secretariat, not verified")
        if self.done is None:
            return self.reported_text or _("No progress has been reported")
        if self.has_latest_in_sentence:
            return pgettext("after a year's percent", "of the work verified")
        if self.leads_with_figure:
            return pgettext("after a year's percent", "of the work done")
        return pgettext("headline", "%(share)s done") % {"share": self.done_percent}

    @property
    def second_text(self) -> str:
        """What follows ``done_text``, with its punctuation."""
        if self.has_latest_in_sentence:
            return _("; ") + self.latest_text
        return "" if self.expected is None else _(", %(share)s expected") % {"share": self.expected_percent}

    @property
    def reported_text(self) -> str:
        if self.reported is None:
            return ""
        return _("%(share)s reported, not verified") % {"share": shown_percent(self.reported)}

    @property
    def latest_text(self) -> str:
        if self.latest is None:
            return ""
        return _("%(share)s including unverified reports") % {"share": shown_percent(self.latest)}

    @property
    def latest_note(self) -> str:
        """The verified figure's date and the latest figure, for a place that shows no other note."""
        return "" if self.latest is None else f"{self.date_line}. {self.latest_text}."

    @property
    def figures(self) -> str:
        return self.done_text + self.second_text

    @property
    def row_figures(self) -> str:
        """For a row that shows the verdict's label and not the title."""
        return self.reported_text if self.is_reported_only else self.figures

    @property
    def sentence(self) -> str:
        """“At risk: 48.8% done, 62.3% expected”, “80.0% of the work done”."""
        return f"{self.title}{' ' if self.leads_with_figure else ': '}{self.figures}"

    @property
    def summary(self) -> str:
        """The sentence for a place where it stands alone: it never leaves out the latest figure."""
        if self.latest is None or self.has_latest_in_sentence:
            return self.sentence
        return f"{self.sentence}. {self.date_line}. {self.latest_text}"

    @property
    def day_text(self) -> str:
        return shown_day(self.day, with_year=self.with_year) if self.day else ""

    @property
    def date_line(self) -> str:
        if self.day is None:
            return ""
        text = _("Last report %(day)s") if self.done is None else _("Last verified %(day)s")
        return text % {"day": self.day_text}

    @property
    def bar(self) -> SafeString | str:
        if self.is_reported_only:
            return meter(None, pending=self.reported)
        return "" if self.done is None else meter(self.done, target=self.expected, pending=self.latest)

    @property
    def waiting_caveat(self) -> str:
        return "" if self.has_latest_in_sentence else self.latest_text

    @property
    def caveats(self) -> list[str]:
        """Sentences on what the figures leave out."""
        found = [_("Update overdue")] if self.is_stale else []
        if self.waiting_caveat:
            found.append(self.waiting_caveat)
        if self.covers:
            text = _("Covers %(count)s of %(all)s activities")
            if self.is_year:
                text = _("Covers %(count)s of %(all)s plans")
            found.append(text % {"count": number(self.covers[0]), "all": number(self.covers[1])})
        if count := self.without_final_report:
            text = ngettext(
                "%(count)s plan has no verified final report", "%(count)s plans have no verified final report", count
            )
            found.append(text % {"count": number(count)})
        return [f"{text}." for text in found]

    @property
    def row_caveats(self) -> list[str]:
        """For a row in a list, which has a date only where its figure is old, unverified or not the latest."""
        needs_date = isinstance(self.status, Unrated) and self.status != Unrated.IN_PROGRESS
        found = [f"{self.date_line}."] if self.day and (needs_date or self.latest is not None) else []
        if self.day is None and self.status in (Unrated.UPDATE_OVERDUE, Unrated.NO_FINAL_REPORT):
            found.append(f"{self.done_text}.")
        if self.last_known:
            found.append(_("Last known status: %(status)s.") % {"status": LOOKS[self.last_known].label})
        return found + self.caveats

    @property
    def first_approved_text(self) -> str:
        if self.first_approved is None:
            return ""
        figure = rounded_percent(self.first_approved)
        share = with_percent_sign(number(figure, 1 if figure % 1 else 0))
        return _("The work done is %(share)s of the plan as first approved.") % {"share": share}

    @property
    def names_amendment(self) -> bool:
        """Only where it changed the figure. The year's page marks every amended plan by itself."""
        return self.first_approved is not None

    @property
    def amendment(self) -> list[str]:
        if not self.names_amendment:
            return []
        return [f"{pgettext('a plan', 'Amended')}.", *filter(None, [self.first_approved_text])]

    @property
    def note(self) -> str:
        """Everything below the figures but the date, as plain text."""
        return " ".join(self.caveats + self.amendment)

    @property
    def row_note(self) -> str:
        return " ".join(self.row_caveats + self.amendment)


def headline_of(figures: PlanFigures | YearFigures, *, with_year: bool = False) -> Headline:
    """The headline of a plan, or of an approved year."""
    status = figures.display_status
    is_verified = figures.has_verification
    has_open_work = any((row.planned or row.reported) and not row.is_complete for row in figures.activities)
    shown = _year_status(figures) if isinstance(figures, YearFigures) else status
    return Headline(
        status=shown,
        done=figures.verified if is_verified else None,
        expected=figures.expected if is_verified and _is_compared(figures, shown) else None,
        reported=figures.reported if figures.has_report and not is_verified else None,
        latest=_latest(figures, shown) if is_verified else None,
        day=figures.verified_up_to or figures.reported_up_to,
        is_stale=status == Unrated.UNVERIFIED and figures.update_overdue and has_open_work,
        is_final=figures.is_final,
        with_year=with_year,
        **(_of_year(figures) if isinstance(figures, YearFigures) else _of_plan(figures)),
    )


def _latest(figures: ActivityFigures | PlanFigures | YearFigures, status: DisplayStatus) -> Fraction | None:
    is_closed_year = isinstance(figures, YearFigures) and figures.is_final
    verified = Fraction(figures.verified or 0)
    latest = Fraction(figures.latest or 0)
    return latest if shows_latest(status, verified, latest, is_closed_year=is_closed_year) else None


def _year_status(year: YearFigures) -> DisplayStatus:
    """A partly verified year is never “Not verified”, and one that has ended is no longer on any track."""
    if year.display_status == Unrated.UNVERIFIED and year.has_verification:
        return Unrated.AWAITING
    return Unrated.IN_PROGRESS if year.display_status == Status.ON_TRACK and year.has_ended else year.display_status


def _is_compared(figures: ActivityFigures | PlanFigures | YearFigures, status: DisplayStatus) -> bool:
    """Whether the status comes with an expected figure. A late one always does."""
    return status in LATE or (figures.has_schedule and status in (Status.ON_TRACK, Status.NOT_STARTED))


def _of_plan(plan: PlanFigures) -> dict[str, Any]:
    total = len(plan.activities)
    return {
        "last_known": plan.status if plan.update_overdue and plan.status in LATE else None,
        "covers": (total - plan.left_out, total) if plan.left_out else None,
        "is_amended": plan.is_amended,
        "first_approved": plan.first_approved,
    }


def _plans_left_out(year: YearFigures) -> int:
    """How many plans have begun, but have no report of the kind that the year's leading figure adds up."""
    begun = [plan for plan in year.plans if plan.planned or plan.has_report]
    if year.has_verification:
        return 0 if year.is_final else sum(not plan.has_verification for plan in begun)
    silent = [plan.display_status for plan in begun if not plan.has_report]
    return len(silent) if year.has_report and Unrated.NO_REPORT in silent else 0


def _of_year(year: YearFigures) -> dict[str, Any]:
    total = len(year.plans)
    left_out = _plans_left_out(year)
    return {
        "is_year": True,
        "covers": (total - left_out, total) if left_out else None,
        "without_final_report": sum(plan.lacks_final_report for plan in year.plans) if year.is_final else 0,
    }


def activity_headline(row: ActivityFigures) -> Headline:
    status = row.display_status
    entry = row.verified_entry or row.reported_entry
    return Headline(
        status=status,
        done=row.verified,
        expected=row.expected if row.verified_entry and _is_compared(row, status) else None,
        reported=None if row.verified_entry else row.reported,
        latest=_latest(row, status) if row.verified_entry else None,
        day=entry.as_of if entry else None,
    )


def no_total_text(count: int) -> str:
    """What a year says in place of a headline between the vote on its plans and its own approval."""
    text = governance.ngettext(
        "The council has approved %(count)s plan. The year’s total is not shown yet.",
        "The council has approved %(count)s plans. The year’s total is not shown yet.",
        count,
    )
    return str(text % {"count": number(count)}) if count else ""


def status_counts(statuses: Iterable[DisplayStatus]) -> list[tuple[DisplayStatus, int]]:
    found = Counter(statuses)
    return [(status, found[status]) for status in LOOKS if found[status]]


def count_text(status: DisplayStatus, count: int) -> str:
    """“8 on track”."""
    text = pgettext("plans of one status", "%(count)s %(status)s")
    if status in (Unrated.NO_REPORT, Unrated.NO_FINAL_REPORT, Unrated.UPDATE_OVERDUE):
        text = pgettext("plans of one status", "%(count)s with %(status)s")
    return text % {"count": number(count), "status": str(LOOKS[status].label).lower()}
