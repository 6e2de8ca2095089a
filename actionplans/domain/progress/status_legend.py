"""What the words of a headline mean, for “How is this calculated?” and new documents."""

from django.utils.translation import pgettext

from actionplans.domain.progress.headline import Headline
from actionplans.domain.progress.timing import Timing
from core.governance import gettext as _
from persian.numbers import number


def legend(interval: int, *, is_final: bool) -> list[tuple[str, str]]:
    """Pairs of term and meaning. ``interval``: the months between the year's verifications."""
    done = _(
        "The work verified by someone other than its reporter. Each report shows who verified it. Each activity and "
        "plan counts by its weight. Those that were given none share equally."
    )
    return [
        (pgettext("progress", "Done"), done),
        (_("Reported"), _("The secretariat’s own figure, before verification.")),
        (_("Planned"), _("What the schedule asks by a given date.")),
        *(closed_terms() if is_final else running_terms(interval)),
        (pgettext("headline", "Last verified"), _("The date of the newest verified report.")),
        *waiting_terms(),
        unverified_term(),
    ]


def legend_under(headline: Headline | None, interval: int, *, is_final: bool) -> list[tuple[str, str]]:
    """The terms that a year with this headline uses."""
    if headline and headline.is_unverified:
        return reported_terms(interval, is_final=is_final)
    return legend(interval, is_final=is_final)


def unverified_term() -> tuple[str, str]:
    meaning = _(
        "None of the plan’s reports is verified. It is measured as if they were, and says how many points it is "
        "behind instead of a status. It adds nothing to the year’s verified figure."
    )
    return pgettext("status of a plan", "Not verified"), meaning


def reported_terms(interval: int, *, is_final: bool) -> list[tuple[str, str]]:
    """For a year in which nothing is verified."""
    reported = _(
        "The secretariat’s own figure. Nobody has verified it, so no plan is rated. Each activity and plan counts by "
        "its weight. Those that were given none share equally."
    )
    terms = [(_("Reported"), reported), (_("Planned"), _("What the schedule asks by a given date."))]
    if is_final:
        no_report = _("The plan is unfinished, and has no report for the month of its deadline or later.")
        return [*terms, (_("No final report"), no_report)]
    expected = _(
        "What the schedule asked of each activity on the date of its last report. A report stays current for %(days)s "
        "days; without one, the schedule of %(days)s days ago applies. Work without dates is not late before the end "
        "of the year."
    )
    behind = _(
        "Expected less reported. A plan is late if that is over 10 points, or if it is unfinished when all of it is "
        "expected."
    )
    overdue = _("A report is due and none is current, so no expected figure is given.")
    return [
        *terms,
        (pgettext("progress", "Expected"), expected % {"days": number(Timing(interval).allowance.days)}),
        (_("Points behind"), behind),
        (_("Update overdue"), overdue),
    ]


def waiting_terms() -> list[tuple[str, str]]:
    latest = _(
        "Each activity’s newest report, at the verified figure if it has been checked. It follows the verified figure "
        "where they differ, unless that is still current."
    )
    awaiting = _(
        "A newer report is waiting. A closing verdict, such as “Completed” or “Met”, is given only if both figures "
        "lead to it."
    )
    return [(_("Including unverified reports"), latest), (_("Awaiting verification"), awaiting)]


def running_terms(interval: int) -> list[tuple[str, str]]:
    expected = _(
        "What the schedule asked of each activity on the date of its last verified report. A report stays "
        "current for %(days)s days; without one, the schedule of %(days)s days ago applies."
    )
    on_track = _(
        "At most 10 points short of expected. Up to 20 is “At risk”; more is “Behind schedule”. An unfinished plan is "
        "at least at risk once all of it is expected, and so is a year while plans behind schedule hold over a quarter "
        "of its weight."
    )
    overdue = _(
        "A report is due and none is current. If one is waiting, the status is “Awaiting verification”. A year is not "
        "rated while plans that are overdue or not verified hold over a quarter of its weight."
    )
    undated = _(
        "Work without dates runs to the end of the year, and is not late before then. Where it holds over a quarter of "
        "the weight, this replaces “On track” and no expected figure is given."
    )
    return [
        (pgettext("progress", "Expected"), expected % {"days": number(Timing(interval).allowance.days)}),
        (_("On track"), on_track),
        (pgettext("status of a plan", "In progress"), undated),
        (_("Update overdue"), overdue),
    ]


def closed_terms() -> list[tuple[str, str]]:
    almost = _("At least 90 percent is done. From 80 a plan is “Mostly done”, below that “Partly done”.")
    no_report = _(
        "The plan is unfinished, and has no verified report for the month of its deadline or later. Its last verified "
        "figure counts in the year."
    )
    return [(_("Almost complete"), almost), (_("No verified final report"), no_report)]
