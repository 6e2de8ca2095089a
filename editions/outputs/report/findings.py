"""The results page's findings and charts as blocks, for the annual and the closing report."""

from collections.abc import Iterator
from typing import Any

from core.charts.trends import Series
from documents.cells import quiet, stacked, strong
from editions.outputs.report.parts import nothing, words
from persian.wording import gettext as _
from reports.pages.price_note import price_note
from reports.results import record_cards, survey_cards
from reports.results.figures import Results
from reports.results.verdict_card import verdict_card
from reports.results.wording import Chart

Block = dict[str, Any]
MOST_PERIODS = 6  # labels that fit side by side


def findings(results: Results) -> Iterator[Block]:
    found = [*survey_cards.all_cards(results), record_cards.reach_card(results), record_cards.training_card(results)]
    cards, verdict = [card for card in found if card], verdict_card(results)
    for card in cards:
        text = stacked(quiet(card.topic), strong(card.heading), quiet(card.note))
        has_trend = card.plot and known_periods(card.plot) > 1
        yield {"kind": "finding", "text": text, "chart": trend(card.plot)} if card.plot and has_trend else words(text)
    if verdict:
        yield words(stacked(quiet(f"{_('Members’ verdict')} ({verdict['year']})"), strong(verdict["heading"])))
    if results.surveyed:
        yield words(quiet(price_note({row.year: row.index for row in results.years if row.survey})))
    if not cards and not verdict:
        yield nothing(_("No data"))


def known_periods(chart: Chart) -> int:
    series = [one.values[-MOST_PERIODS:] for one in (chart.main, chart.context) if one]
    return max(sum(value is not None for value in values) for values in series)


def trend(chart: Chart) -> Block:
    """The latest periods of a chart, with heights as shares of the highest value."""
    periods, wholes = chart.periods[-MOST_PERIODS:], chart.wholes[-MOST_PERIODS:]
    series = [Series(one.values[-MOST_PERIODS:], one.name) for one in (chart.main, chart.context) if one]
    top = max(float(value or 0) for value in (*wholes, *(value for one in series for value in one.values))) or 1
    lines: list[Block] = [
        {
            "name": one.name,
            "heights": [None if value is None else float(value) / top for value in one.values],
            "labels": [_("No data") if value is None else chart.label(value) for value in one.values],
        }
        for one in series
    ]
    described = [
        f"{line['name']} {period.name}: {label}".strip()
        for line in lines
        for period, label in zip(periods, line["labels"], strict=True)
    ]
    return {
        "kind": "trend",
        "title": chart.title,
        "alt": f"{chart.title}: {_('; ').join(described)}",
        "periods": [[period.name, period.note] for period in periods],
        "has_columns": chart.has_columns,
        "wholes": [float(whole or 0) / top for whole in wholes],
        "lines": lines,
    }
