"""The findings for a whole programme, which the closing report leads with."""

from dataclasses import replace

from django.utils.translation import gettext as _

from members.domain.surveys.verdict import Question, Tally
from persian.jalali import year_name
from persian.numbers import number
from reports.domain.results import record_cards, survey_cards
from reports.domain.results.figures import Results, YearResults
from reports.domain.results.verdict_card import verdict_heading
from reports.domain.results.wording import Card
from reports.domain.wording.words import Words


def programme_cards(results: Results) -> list[Card]:
    """Firms and people are counted once in each year, so their years are averaged and not added up.

    A running year would pull the average down, so only its chart shows it.
    """
    cards = [_reach_card(results), _training_card(results), _verdict_card(results)]
    return [*survey_cards.all_cards(results, whole_programme=True), *filter(None, cards)]


def _reach_card(results: Results) -> Card | None:
    card = record_cards.reach_card(results)
    rows = [row for row in results.years if row.reached and row.members]
    rows = [row for row in rows if not row.is_running]
    if card is None or len(rows) < 2:
        return card
    part = record_cards.reached_share(rows)
    text = _("On average, the cluster reached %(share)s of its members a year (%(years)s)")
    return replace(card, heading=text % {"share": part, "years": _years(rows)})


def _training_card(results: Results) -> Card | None:
    card = record_cards.training_card(results)
    rows = [row for row in results.years if row.trained is not None]
    rows = [row for row in rows if not row.is_running]
    if card is None or len(rows) < 2:
        return card
    mean = sum(row.trained or 0 for row in rows) / len(rows)
    text = _("On average, %(count)s people were trained a year (%(years)s)")
    return replace(card, heading=text % {"count": number(mean, 0), "years": _years(rows)})


def _verdict_card(results: Results) -> Card | None:
    rows = [row for row in results.years if row.verdict]
    if not rows:
        return None
    pooled = []
    for question in Question.values:
        if tallies := [tally for row in rows for tally in row.verdict if tally.question == question]:
            agreeing = [tally.agree for tally in tallies]
            agree = None if None in agreeing else sum(filter(None, agreeing))
            pooled.append(Tally(question, sum(tally.firms for tally in tallies), agree, None, None))
    note = _("The answers of these years are counted together.") if len(rows) > 1 else ""
    return Card("verdict", f"{_('Members’ verdict')} ({_years(rows)})", verdict_heading(pooled), note)


def _years(rows: list[YearResults]) -> str:
    """A range, unless a year in it has no figure."""
    names = [year_name(row.year) for row in rows]
    if len(rows) > 2 and rows[-1].year - rows[0].year == len(rows) - 1:
        return _("%(first)s to %(last)s") % {"first": names[0], "last": names[-1]}
    return str(Words().listed(names))
