"""The results page's charts, each with its finding and its note."""

from dataclasses import replace
from typing import Any

from django.utils.translation import gettext as _

from core.charts.trends import Period, Series
from editions.documents.outputs.report.findings import known_periods, trend
from reports.domain.results import record_cards, survey_cards
from reports.domain.results.figures import Results
from reports.domain.results.verdict_card import verdict_heading
from reports.domain.results.wording import Card, Chart
from reports.domain.wording.words import Words


def charted_cards(results: Results) -> list[Card]:
    cards = [
        *survey_cards.all_cards(results, whole_programme=True),
        record_cards.reach_card(results),
        record_cards.training_card(results),
        record_cards.purchases_card(),
    ]
    charted = [card for card in cards if card and (card.plot or card.steps)]
    if answered := [row for row in results.years if row.verdict]:
        topic = f"{_('Members’ verdict')} ({Words().year_name(answered[-1].year)})"
        charted.append(Card("verdict", topic, verdict_heading(answered[-1].verdict)))
    return charted


def finding(card: Card) -> dict[str, Any]:
    """It keeps its note, which may say that a figure is a minimum or was withdrawn. One value makes no chart."""
    chart = chart_of(card)
    is_drawn = chart is not None and known_periods(chart) > 1
    steps = "" if is_drawn else _("; ").join(f"{year}: {change}" for year, change, *_bar in card.bars)
    return {
        "topic": card.topic,
        "heading": card.heading,
        "steps": steps,
        "chart": trend(chart) if chart and is_drawn else None,
        "note": card.note,
    }


def chart_of(card: Card) -> Chart | None:
    """As on the page: jobs are columns unless some were lost, and columns begin with the first that has a value."""
    steps = [step for _year, step in card.steps]
    if steps and all((step or 0) >= 0 for step in steps):
        return Chart(_("Jobs added"), [Period(year) for year, _step in card.steps], Series(steps), has_columns=True)
    chart = card.plot
    if chart is None or not chart.has_columns:
        return chart
    first = next((place for place, value in enumerate(chart.main.values) if value is not None), 0)
    return replace(
        chart, periods=chart.periods[first:], main=Series(chart.main.values[first:]), wholes=chart.wholes[first:]
    )
