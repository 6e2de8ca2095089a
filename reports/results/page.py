"""The view of the results page."""

from collections.abc import Callable
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from core import modules
from core.cache.caching import public_page
from persian.jalali import year_name
from persian.numbers import number
from reports.pages.price_note import price_note
from reports.pages.words import Words
from reports.results import record_cards, survey_cards
from reports.results.figures import Results, read_results
from reports.results.verdict_card import verdict_card
from reports.results.wording import share

MOST_DOTS, DOTS_IN_A_ROW, DOT_SPACING = 95, 19, 16
_closing_report: list[Callable[[], bool]] = []


def register_closing_report(is_published: Callable[[], bool]) -> None:
    """The app that issues the closing report says whether there is one to link to. Call it in ``ready()``."""
    _closing_report[:] = [is_published]


@require_safe
@public_page
def results_page(request: HttpRequest) -> HttpResponse:
    results, has_surveys = read_results(request.user), modules.is_on("surveys")
    context: dict[str, Any] = {
        "room": "results",
        "has_surveys": has_surveys,
        "records": [card for card in (record_cards.reach_card(results), record_cards.training_card(results)) if card],
        "purchases": record_cards.purchases() if modules.allows("urls", "market:case_figures") else None,
        "towns": record_cards.towns(),
        "verdict": verdict_card(results) if has_surveys else None,
        "has_closing_report": any(is_published() for is_published in _closing_report),
        "lead": _("Jobs, sales and the cluster’s reach, year by year.")
        if has_surveys
        else _("The cluster’s reach, year by year."),
        "sample": any(row.is_sample for row in results.years),
    }
    if has_surveys and results.surveyed:
        context |= _survey_context(results)
    context["record_count"] = len(context["records"]) + bool(context["purchases"])
    return render(request, "reports/results.html", context)


def _survey_context(results: Results) -> dict[str, Any]:
    cards = survey_cards.all_cards(results)
    words = Words()
    indices = [row.index for row in results.years if row.index and row.year in results.prices.levels]
    context = {
        "cards": cards,
        "response": _response(results),
        "prices": price_note({row.year: row.index for row in results.years if row.survey}),
        "responses": [(year_name(year), survey.total.firms, survey.asked) for year, survey in results.surveyed],
        "indices": [
            (year_name(index.year.year), index.value, words.name(index.source, index.source_en), index.is_sample)
            for index in indices
        ],
    }
    return context | ({"lead": lead} if (lead := survey_cards.summary(cards, words)) else {})


def _response(results: Results) -> dict[str, Any]:
    year, survey = results.surveyed[-1]
    responded, asked = survey.total.firms, survey.asked
    facts = {"count": number(responded), "year": year_name(year)}
    if not asked:
        return {"heading": _("%(count)s firms responded for %(year)s") % facts}
    facts |= {"asked": number(asked), "share": share(responded, asked)}
    dots = [
        (place % DOTS_IN_A_ROW * DOT_SPACING + 7, place // DOTS_IN_A_ROW * DOT_SPACING + 8, place < responded)
        for place in range(asked if asked <= MOST_DOTS else 0)
    ]
    return {
        "heading": _("%(count)s of %(asked)s firms responded for %(year)s (%(share)s)") % facts,
        "is_open": survey.is_open,
        "dots": dots,
        "height": -(-len(dots) // DOTS_IN_A_ROW) * DOT_SPACING,
        "responded": responded,
        "asked": asked,
    }
