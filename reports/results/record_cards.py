"""The findings from the cluster's own records: firms reached, people trained, public purchases, firms by town."""

from collections import Counter
from typing import Any

from django.utils.translation import gettext as _

from core.charts.trends import ROOMY, Period, Series
from market.cases.counts import headline_counts
from market.cases.periods import awards, headline_period, period_name
from market.cases.public import newest
from market.cases.sums import WINNERS
from market.overview.purchases import locations
from members.models import DirectoryCell
from persian.cities import canonical_city, city_name
from persian.jalali import year_name
from persian.numbers import number, percent, rial_in_words, with_percent_sign
from persian.ordering import ranked_cities
from reports.prices import change
from reports.results.figures import Results, YearResults
from reports.results.wording import Card, Chart, moved, share

MOST_TOWNS = 12


def reach_card(results: Results) -> Card | None:
    rows = [row for row in results.years if row.reached is not None and row.members]
    if not rows:
        return None
    row, shown = _latest_full_year(rows), _charted(results, rows)
    facts = {"share": share(row.reached or 0, row.members or 1), "year": year_name(row.year)}
    if row.is_running:
        heading = _("The cluster has reached %(share)s of its members so far in %(year)s") % facts
    else:
        heading = _("The cluster reached %(share)s of its members in %(year)s") % facts
    periods = [_period(one, _("of %(count)s") % {"count": number(one.members)} if one in rows else "") for one in shown]
    wholes = [one.members if one in rows else None for one in shown]
    chart = Chart(_("Firms"), periods, Series([one.reached for one in shown]), has_columns=True, wholes=wholes)
    note = _("A firm counts once a year if it had a visit, or joined a gathering, course, joint action or bid.")
    return Card("reach", _("Firms reached"), heading, note, chart, is_sample=row.is_sample)


def training_card(results: Results) -> Card | None:
    rows = [row for row in results.years if row.trained is not None]
    if not rows:
        return None
    row, shown = _latest_full_year(rows), _charted(results, rows)
    before = next((one.trained for one in rows if one.year == row.year - 1), None)
    facts = {"count": number(row.trained), "year": year_name(row.year)}
    if row.is_running:
        heading = _("%(count)s people have been trained so far in %(year)s") % facts
    elif (growth := change(before, row.trained)) is None:
        heading = _("%(count)s people were trained in %(year)s") % facts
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


def purchases() -> dict[str, Any] | None:
    """The newest year's counts, then the newest published amounts. Two queries."""
    counts, amounts = headline_counts(), purchase_amounts()
    if counts is None:
        return amounts
    return (amounts or {}) | {"counts": counts, "is_sample": counts.is_sample or bool(amounts and amounts["is_sample"])}


def purchase_amounts() -> dict[str, Any] | None:
    """The shares won, or only the amount that left the province while they are withheld. One query."""
    publication = newest()
    if publication is None:
        return None
    figures, place = headline_period(publication.document)
    card = {"period": period_name(figures), "period_number": place, "is_sample": publication.is_sample}
    if won := awards(figures):
        text = _("Local firms won %(share)s of reported purchases, by value")
        rows = [
            {"name": name, "share": won.share(amount), "is_local": css == "local"}
            for css, name, amount in locations(figures["tables"][WINNERS], won)
        ]
        heading = text % {"share": with_percent_sign(percent(won.share(won.local)))}
        return card | {"heading": heading, "rows": rows, "count": number(won.cases)}
    if outside := figures["outside"]:
        text = _("Suppliers outside the province won %(amount)s in reported purchases")
        return card | {"heading": text % {"amount": rial_in_words(outside["amount"])}, "rows": []}
    return None


def towns() -> dict[str, Any] | None:
    """The listed members by town, from the directory's own counts. One query."""
    cells = DirectoryCell.objects.filter(section=0, capability=0, size="", count__gt=0)
    counts: Counter[str] = Counter()
    for city, count in cells.values_list("city", "count"):
        counts[canonical_city(city)] += count
    listed = counts.pop("", 0)
    ranked = [(city_name(city), counts[city]) for city in ranked_cities(counts)]
    if not ranked:
        return None
    rows, (town, most) = ranked[:MOST_TOWNS], ranked[0]
    rest = listed - sum(count for _town, count in rows)
    if len(ranked) > 1 and ranked[1][1] == most:
        heading = _("No town has more than %(share)s of listed members")
    else:
        heading = _("%(share)s of listed members are in %(town)s")
    return {
        "heading": heading % {"share": share(most, listed), "town": town},
        "listed": number(listed),
        "rows": rows,
        "rest": rest,
        "scale": max(most, rest),
    }
