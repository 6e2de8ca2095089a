"""The findings from the cluster's own records: firms reached, people trained and public purchases."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from core.charts.trends import ROOMY, Period, Series
from market.domain.cases.counts import finished_years
from persian.jalali import year_name
from persian.numbers import at_least, number
from reports.domain.prices import change
from reports.domain.results.figures import Results, YearResults
from reports.domain.results.wording import Card, Chart, moved, share
from reports.domain.wording.words import Words


def reach_card(results: Results) -> Card | None:
    rows = [row for row in results.years if row.reached is not None and row.members]
    if not rows:
        return None
    row = _latest_full_year(rows)
    shown = _charted(results, rows)
    facts = {"share": reached_share([row]), "year": year_name(row.year)}
    if row.is_running:
        heading = _("The cluster has reached %(share)s of its members so far in %(year)s") % facts
    else:
        heading = _("The cluster reached %(share)s of its members in %(year)s") % facts
    periods = [_period(one, _("of %(count)s") % {"count": number(one.members)} if one in rows else "") for one in shown]
    wholes = [one.members if one in rows else None for one in shown]
    chart = Chart(_("Firms"), periods, Series([one.reached for one in shown]), has_columns=True, wholes=wholes)
    note = _("A firm counts once a year if it had a visit, or joined a gathering, course, joint action or bid.")
    if minimums := [year_name(one.year) for one in rows if one.reached_is_minimum]:
        text = _("Some learners’ firms are not recorded, so the figure is a minimum for %(years)s.")
        note = f"{note} {text % {'years': Words().listed(minimums)}}"
    return Card("reach", _("Firms reached"), heading, note, chart, is_sample=row.is_sample)


def reached_share(rows: list[YearResults]) -> str:
    """Of the members of these years. A minimum is rounded down."""
    reached = sum(row.reached or 0 for row in rows)
    members = sum(row.members or 0 for row in rows)
    if any(row.reached_is_minimum for row in rows):
        return at_least(share(100 * reached // members, 100))
    return share(reached, members)


def training_card(results: Results) -> Card | None:
    rows = [row for row in results.years if row.trained is not None]
    if not rows:
        return None
    row = _latest_full_year(rows)
    shown = _charted(results, rows)
    before = next((one.trained for one in rows if one.year == row.year - 1), None)
    facts = {"count": number(row.trained), "year": year_name(row.year)}
    if row.is_running:
        text = ngettext(
            "%(count)s person has been trained so far in %(year)s",
            "%(count)s people have been trained so far in %(year)s",
            row.trained or 0,
        )
        heading = text % facts
    elif (growth := change(before, row.trained)) is None:
        text = ngettext(
            "%(count)s person was trained in %(year)s", "%(count)s people were trained in %(year)s", row.trained or 0
        )
        heading = text % facts
    else:
        heading = _("The number of people trained %(moved)s in %(year)s") % (facts | {"moved": moved(growth)})
    chart = Chart(
        _("People trained"), [_period(one) for one in shown], Series([one.trained for one in shown]), has_columns=True
    )
    note = _("Each person counts once a year, however many courses they took.")
    return Card("trained", _("People trained"), heading, note, chart, is_sample=row.is_sample)


def _charted(results: Results, with_data: list[YearResults]) -> list[YearResults]:
    """From the first year with data; earlier ones only while all labels still fit."""
    return results.years[min(results.years.index(with_data[0]), max(len(results.years) - ROOMY, 0)) :]


def _latest_full_year(rows: list[YearResults]) -> YearResults:
    return next((row for row in reversed(rows) if not row.is_running), rows[-1])


def _period(row: YearResults, note: str = "") -> Period:
    return Period(year_name(row.year), _("so far") if row.is_running else note)


def purchases_card() -> Card | None:
    """The counts of the finished years. Amounts are on the purchases page. One query."""
    years = finished_years()[::-1]
    if not years:
        return None
    periods = [Period(one.period, _("of %(count)s") % {"count": number(one.total)}) for one in years]
    outside = Series([one.outside for one in years])
    totals = [one.total for one in years]
    chart = Chart(_("Outside purchases"), periods, outside, has_columns=True, wholes=totals)
    topic = f"{_('Public purchases')} ({years[-1].period})"
    is_sample = any(one.is_sample for one in years)
    return Card("purchases", topic, years[-1].headline, plot=chart, is_sample=is_sample)
