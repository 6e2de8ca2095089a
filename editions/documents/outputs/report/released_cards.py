"""The survey findings of annual reports of schema 5 and closing reports of format 1, which are rendered on request.

They compare totals, which later reports never do. Published reports must not change, so neither do these texts.
"""

from fractions import Fraction

from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from core.charts.bars import Number
from core.charts.trends import Period, Series
from persian.jalali import year_name
from persian.numbers import number, rial_in_words
from reports.domain.prices import change
from reports.domain.results.figures import AMOUNTS, Results, Survey
from reports.domain.results.survey_cards import NAMES, TOPICS, at_current_prices
from reports.domain.results.wording import Card, Chart, Trend, direction, firms, moved, sentences, share
from reports.views.pages.money import unit_for

Surveyed = list[tuple[int, Survey]]
SIMILAR = Fraction(4, 5)  # totals are compared if the smaller group of respondents is at least this share of the larger


def all_cards(results: Results) -> list[Card]:
    return [jobs_card(results), *(money_card(results, name) for name in AMOUNTS)] if results.surveyed else []


def jobs_card(results: Results) -> Card:
    rows = results.surveyed
    year, latest = rows[-1]
    total = latest.total
    facts = {"year": year_name(year), "count": number(latest.total.staff)}
    heading = _("Responding firms employed %(count)s people in %(year)s") % facts
    trend = None
    overall = ""
    of_totals = None
    if pair := _comparable(rows):
        (first, old), (last, new) = pair
        if (percent := change(old.total.staff, new.total.staff)) is not None:
            of_totals = Trend(direction(percent), first, last)
            text = _("Reported jobs %(moved)s between %(first)s and %(last)s")
            overall = text % {"moved": moved(percent), "first": year_name(first), "last": year_name(last)}
    if same := [(at, survey.jobs_added) for at, survey in rows if survey.jobs_added is not None]:
        at, added = same[-1]
        heading = _jobs_added(added) % {"year": year_name(at), "count": number(abs(added))}
        trend = Trend(direction(added), at - 1, at)
        overall = overall and _("%(finding)s, counting all firms that responded.") % {"finding": overall}
    elif overall:
        heading = overall
        overall = _not_the_same_firms()
    women = _("Women hold %(share)s of the jobs.") % {"share": share(total.women, total.staff)} if total.staff else ""
    years, periods = _axis(rows)
    staff = Series([years[at].total.staff if at in years else None for at in _span(rows)])
    chart = Chart(_("People employed"), periods, staff) if len(rows) > 1 else None
    note = sentences(overall, women)
    return Card("jobs", _("Employment"), heading, note, chart, trend, bool(total.samples), _longer(trend, of_totals))


def _jobs_added(added: int) -> str:
    if added > 0:
        return ngettext(
            "The same firms added %(count)s job in %(year)s", "The same firms added %(count)s jobs in %(year)s", added
        )
    if added < 0:
        return ngettext(
            "The same firms lost %(count)s job in %(year)s", "The same firms lost %(count)s jobs in %(year)s", -added
        )
    return _("The same firms employed as many people in %(year)s as the year before")


def money_card(results: Results, name: str) -> Card:
    rows = [(year, survey) for year, survey in results.surveyed if survey.amount(name)]
    topic = str(TOPICS[name])
    is_sample = bool(results.surveyed[-1][1].total.samples)
    if not rows:
        heading = _("Too few firms reported %(what)s for a total to be shown") % {"what": NAMES[name]}
        return Card(name, topic, heading, _("A total needs amounts from at least five firms."), is_sample=is_sample)
    totals = _totals(results, rows, name)
    heading, note, trend = _same_firms(results, rows, name) or totals or _level(rows, name)
    chart = _money_chart(results, name) if len(rows) > 1 else None
    return Card(name, topic, capfirst(heading), note, chart, trend, is_sample, _longer(trend, totals and totals[2]))


def _longer(trend: Trend | None, of_totals: Trend | None) -> Trend | None:
    """The totals' trend, if it began earlier and points another way: one good year must not hide a long fall."""
    return of_totals if trend and of_totals and of_totals.first < trend.first and of_totals.sign != trend.sign else None


def _same_firms(results: Results, rows: Surveyed, name: str) -> tuple[str, str, Trend | None] | None:
    known = [(year, survey) for year, survey in rows if name in survey.growth]
    if not known:
        return None
    year, survey = known[-1]
    real = results.real_growth(year, survey, name)
    facts = {"what": NAMES[name], "year": year_name(year)}
    chart = _("The chart shows all firms that responded.")
    if overall := _totals(results, rows, name):
        chart = _("%(finding)s, counting all firms that responded.") % {"finding": overall[0]}
    if real is None:
        text = _("The same firms’ %(what)s %(moved)s at current prices in %(year)s")
        unadjusted = _("Without a price index for both years, this is not adjusted for inflation.")
        return text % (facts | {"moved": moved(survey.growth[name])}), sentences(unadjusted, chart), None
    text = _("The same firms’ %(what)s %(moved)s in real terms in %(year)s")
    note = at_current_prices(survey.growth[name], results.prices.rise(year - 1, year))
    return text % (facts | {"moved": moved(real)}), sentences(note, chart), Trend(direction(real), year - 1, year)


def _totals(results: Results, rows: Surveyed, name: str) -> tuple[str, str, Trend | None] | None:
    pair = _comparable([row for row in rows if row[0] in results.prices.levels])
    if pair is None:
        return None
    (first, old), (last, new) = pair
    current = change(old.amount(name), new.amount(name)) or Fraction(0)
    real = results.prices.in_real_terms(current, first, last) or Fraction(0)
    text = _("Reported %(what)s %(moved)s in real terms between %(first)s and %(last)s")
    facts = {"what": NAMES[name], "moved": moved(real), "first": year_name(first), "last": year_name(last)}
    note = sentences(at_current_prices(current, results.prices.rise(first, last)), _not_the_same_firms())
    return text % facts, note, Trend(direction(real), first, last)


def _level(rows: Surveyed, name: str) -> tuple[str, str, None]:
    year, survey = rows[-1]
    facts = {"what": NAMES[name], "amount": rial_in_words(survey.amount(name)), "year": year_name(year)}
    note = _not_the_same_firms() if len(rows) > 1 else _("A trend needs at least two years.")
    return _("Firms reported %(what)s of %(amount)s in %(year)s") % facts, note, None


def _not_the_same_firms() -> str:
    return _("The firms that respond can differ from year to year.")


def _comparable(rows: Surveyed) -> tuple[tuple[int, Survey], tuple[int, Survey]] | None:
    """The latest year that can be compared, with the earliest that it can be compared with."""
    for last in reversed(rows):
        for first in rows:
            fewer, more = sorted((first[1].total.firms, last[1].total.firms))
            if first[0] < last[0] and fewer >= SIMILAR * more:
                return first, last
    return None


def _money_chart(results: Results, name: str) -> Chart:
    years, periods = _axis(results.surveyed)
    span = _span(results.surveyed)
    current = [years[year].amount(name) if year in years else None for year in span]
    constant = [results.prices.constant(amount, year) for year, amount in zip(span, current, strict=True)]
    unit, unit_name = unit_for(max(amount or 0 for amount in (*current, *constant)))

    def series(amounts: list[int | None], title: str) -> Series:
        return Series([None if amount is None else Fraction(amount, unit) for amount in amounts], title)

    def label(value: Number) -> str:
        return str(number(value, 1 if 0 < float(value) < 10 and float(value) % 1 else 0))

    if not any(constant):
        title = _("%(unit)s, current prices") % {"unit": unit_name}
        return Chart(capfirst(title), periods, series(current, ""), label=label)
    lines = series(constant, _("Constant prices")), series(current, _("Current prices"))
    return Chart(capfirst(unit_name), periods, *lines, label=label)


def _span(rows: Surveyed) -> range:
    return range(rows[0][0], rows[-1][0] + 1)


def _axis(rows: Surveyed) -> tuple[dict[int, Survey], list[Period]]:
    years = dict(rows)
    return years, [Period(year_name(at), firms(years[at].total.firms) if at in years else "") for at in _span(rows)]
