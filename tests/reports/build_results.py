"""Surveys, price indices and visits for the tests of the results page and the closing report."""

from members.services.returns import close_round
from members.services.verdict import record_verdict
from reach.models import Visit
from reports.models import PriceIndex
from tests.members import build_firms
from tests.support import build

BILLION = 10**9


def members(count, **fields):
    return [build_firms.firm(active_since=build_firms.LONG_AGO, **fields) for _number in range(count)]


def survey(year, firms, *, closed=True, verdict=(), **figures):
    """Every firm gives the same figures. ``verdict``: their answers to two questions, the second one reversed."""
    programme_year = build.year(year)
    for firm in firms:
        build_firms.firm_return(firm, programme_year, is_published=not closed, **figures)
    opposite = {"agree": "disagree", "disagree": "agree", "neutral": "neutral"}
    for firm, answer in zip(firms, verdict, strict=False):
        answers = {"worthwhile": answer, "customers": opposite[answer]}
        record_verdict(firm=firm, return_round=build_firms.return_round(programme_year), answers=answers)
    if closed:
        close_round(return_round=build_firms.return_round(programme_year), by=build.user())


def index(year, value, **fields):
    return PriceIndex.objects.create(year=build.year(year), value=value, source="مرکز آمار", source_en="SCI", **fields)


def visit(year, firms):
    for firm in firms:
        Visit.objects.create(firm=firm, visited_on=build.year(year).end, visited_by=build.user(), note="بازدید")
