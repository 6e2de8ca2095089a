"""The change of a plan's or the year's figure in a period, or why its two figures may not be subtracted."""

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from enum import Enum

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from actionplans.domain.progress.facts import Unrated
from actionplans.domain.progress.headline import Headline
from actionplans.domain.progress.status_rules import FULL
from editions.documents.interim.period import Period
from editions.documents.interim.reading import Document
from editions.domain.headlines import are_unverified, plan_headline, year_headline
from editions.domain.told import reading_day
from persian.numbers import percent, points_between


class Reason(Enum):
    """Why no change is printed."""

    ADDED = "added"
    REWEIGHTED = "reweighted"
    AWAITING = "awaiting"
    FIRST_VERIFIED = "first_verified"
    VERIFIED_LATE = "verified_late"
    NO_EARLIER_REPORT = "no_earlier_report"
    OUTDATED = "outdated"
    NO_REPORT = "no_report"
    FINISHED = "finished"
    STOPPED = "stopped"


# What stands in place of the change.
LABELS = {
    Reason.ADDED: pgettext_lazy("no change", "plan added"),
    Reason.REWEIGHTED: pgettext_lazy("no change", "weights amended"),
    Reason.AWAITING: pgettext_lazy("no change", "report awaits verification"),
    Reason.FIRST_VERIFIED: pgettext_lazy("no change", "first verification"),
    Reason.VERIFIED_LATE: pgettext_lazy("no change", "earlier report not verified"),
    Reason.NO_EARLIER_REPORT: pgettext_lazy("no change", "no earlier report"),
    Reason.OUTDATED: pgettext_lazy("no change", "earlier figure out of date"),
    Reason.FINISHED: pgettext_lazy("no change", "no work was left"),
    Reason.NO_REPORT: pgettext_lazy("no change", "no report in this period"),
    Reason.STOPPED: "",  # its status says so
}
# For the year, which has the reasons of its plans.
SENTENCES = {
    Reason.ADDED: _("A plan was added in this period."),
    Reason.REWEIGHTED: _("Weights were amended in this period."),
    Reason.AWAITING: _("Some of the period’s reports await verification."),
    Reason.FIRST_VERIFIED: _("Work was first verified in this period."),
    Reason.VERIFIED_LATE: _("The earlier figure leaves out reports that were not verified."),
    Reason.NO_EARLIER_REPORT: _("Work that was due earlier was first reported in this period."),
    Reason.OUTDATED: _("Reports were overdue when the period began, so some of the work may be earlier."),
    Reason.NO_REPORT: _("No progress was reported in this period."),
}
SILENT = {Reason.NO_REPORT, Reason.FINISHED, Reason.STOPPED}  # such a plan adds nothing to the year's change


@dataclass(frozen=True)
class Change:
    before: Headline | None
    after: Headline | None
    reasons: tuple[Reason, ...] = ()
    is_compared: bool = True

    @property
    def points(self) -> Decimal | None:
        """Between the two figures as they are shown, so that the changes of successive periods add up."""
        if self.reasons or not self.is_compared or not self.after or self.after.leading is None:
            return None
        return Decimal(points_between(self.after.leading, self.before and self.before.leading))

    @property
    def points_text(self) -> str:
        """“+31.7”; empty where there is no change to print."""
        if self.points is None:
            return ""
        sign = "+" if self.points > 0 else ""
        return f"{sign}{percent(self.points)}"

    @property
    def labels(self) -> list[str]:
        return [str(LABELS[reason]) for reason in self.reasons if LABELS[reason]]


def plan_change(period: Period, plan: Document) -> Change:
    after = plan_headline(plan)
    if not period.is_comparison:
        return Change(None, after, is_compared=False)
    earlier = period.earlier_plans.get(plan["key"])
    before = plan_headline(earlier) if earlier else None
    return Change(before, after, tuple(plan_reasons(period, plan, earlier)))


def plan_reasons(period: Period, plan: Document, earlier: Document | None) -> Iterator[Reason]:
    if period.before and not earlier:
        yield Reason.ADDED
    elif earlier and earlier["reported"] is not None and activity_weights(earlier) != activity_weights(plan):
        yield Reason.REWEIGHTED
    if not period.reports[plan["key"]]:
        yield silence_reason(plan)
    elif period.has_verification and has_waiting_report(period, plan):
        yield Reason.AWAITING
    elif earlier:
        yield from earlier_reasons(period, earlier, plan)


def silence_reason(plan: Document) -> Reason:
    """A plan that owed no report is not said to lack one."""
    if plan["stopped_by"]:
        return Reason.STOPPED
    return Reason.FINISHED if Decimal(plan["latest"] or 0) == FULL else Reason.NO_REPORT


def earlier_reasons(period: Period, earlier: Document, plan: Document) -> Iterator[Reason]:
    """Why the earlier figure may leave out work that was done by then."""
    before = plan_headline(earlier)
    had_no_report = before.leading is None and bool(Decimal(earlier["planned"]))
    if had_no_report or has_late_first_report(earlier, plan):
        yield Reason.NO_EARLIER_REPORT
    elif before.is_unverified and plan["verified"] is not None:
        yield Reason.FIRST_VERIFIED
    elif has_late_verification(earlier, plan):
        yield Reason.VERIFIED_LATE
    elif before.is_stale or before.status == Unrated.UPDATE_OVERDUE or has_lapse(period, earlier, plan):
        yield Reason.OUTDATED


def has_late_first_report(earlier: Document, plan: Document) -> bool:
    """Whether an activity of which progress was already expected reports some for the first time."""
    return any(then["reported"] is None and Decimal(then["expected"]) for then in advanced(earlier, plan, "reported"))


def has_late_verification(earlier: Document, plan: Document) -> bool:
    """Whether an activity's verified figure has taken in work that was reported, but waiting, before the period."""
    rows = advanced(earlier, plan, "verified")
    return any(share(then, "latest") > share(then, "verified") for then in rows)


def has_lapse(period: Period, earlier: Document, plan: Document) -> bool:
    """Whether an activity advanced whose last report was no longer current when the period began."""
    rows = [then for then in advanced(earlier, plan, "latest") if then["reported_entry"] and Decimal(then["expected"])]
    return any(reading_day(then["reported_entry"]) < period.earlier_cutoff for then in rows)


def advanced(earlier: Document, plan: Document, figure: str) -> list[Document]:
    """The activities whose figure of this name rose in the period, as they were before it."""
    now = {row["key"]: share(row, figure) for row in plan["activities"]}
    return [then for then in earlier["activities"] if now.get(then["key"], 0) > share(then, figure)]


def share(activity: Document, figure: str) -> Decimal:
    return Decimal(activity[figure] or 0)


def has_waiting_report(period: Period, plan: Document) -> bool:
    """Whether an activity's newest report is of this period, and not verified."""
    waiting = {row["reported_entry"] for row in plan["activities"] if row["reported_entry"] != row["verified_entry"]}
    return any(report["key"] in waiting for report in period.reports[plan["key"]])


def activity_weights(plan: Document) -> dict[str, str]:
    return {row["key"]: row["weight"] for row in plan["activities"]}


def plan_weights(plans: list[Document]) -> dict[str, str]:
    return {plan["key"]: plan["weight"] for plan in plans}


def year_change(period: Period) -> Change:
    """Of the whole cluster, also in a funder's report."""
    after = year_headline(period.after)
    if not period.is_comparison:
        return Change(None, after, is_compared=False)
    before = year_headline(period.before) if period.before else None
    found = year_reasons(period)
    return Change(before, after, tuple(reason for reason in Reason if reason in found))


def year_reasons(period: Period) -> set[Reason]:
    """The year's figure is the sum of its plans', so it can be compared only if each of theirs can."""
    plans = period.after["plans"]
    found = {reason for plan in plans for reason in plan_change(period, plan).reasons} - SILENT
    earlier = list(period.earlier_plans.values())
    had_figure = any(plan["reported"] is not None for plan in earlier)
    is_reweighted = plan_weights(earlier) != plan_weights(plans) and Reason.ADDED not in found
    if had_figure and is_reweighted:
        found.add(Reason.REWEIGHTED)
    if are_unverified(earlier) and period.has_verification:
        found.add(Reason.FIRST_VERIFIED)
    if not any(period.reports.values()):
        found.add(Reason.NO_REPORT)
    return found
