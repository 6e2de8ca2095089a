"""Changes are chained over the years, and the closing report's findings cover all of them."""

from decimal import Decimal

import pytest
from django.utils import translation

from editions.documents.outputs.report.findings import year_cards
from members.domain.surveys.aggregates import Sums
from members.domain.surveys.verdict import Tally
from reports.domain.prices import Prices
from reports.domain.results.figures import Results, Survey, YearResults
from reports.domain.results.programme import programme_cards


@pytest.fixture(autouse=True)
def english(db):
    with translation.override("en"):
        yield


def results(*changes):
    """From 1400 on. Each change is both jobs added and percent of sales, while the totals fall and prices double."""
    years = []
    for step, change in enumerate((None, *changes)):
        growth = {} if change is None else {"local_sales": Decimal(change)}
        total = Sums(firms=10, staff=500 - 100 * step, local_sales=1000)
        survey = Survey(total, asked=14, is_open=False, jobs_added=change, growth=growth)
        records = {"trained": 20 + 10 * step, "reached": 5 + step, "members": 20}
        verdict = [Tally("heard", 10, 5 + step, 5 - step, 0)]
        years.append(YearResults(1400 + step, is_running=False, survey=survey, verdict=verdict, **records))
    return Results(years, Prices({1400: Decimal(100), years[-1].year: Decimal(200)}))


def test_headlines_cover_every_year():
    cards = programme_cards(results(50, -20))

    assert [card.heading for card in cards] == [
        "The same firms added 30 jobs between 2021/22 and 2023/24",
        "The same firms’ local sales fell 40% in real terms between 2021/22 and 2023/24",
        "Too few firms reported exports for a total to be shown",
        "On average, the cluster reached 30% of its members a year (2021/22 to 2023/24)",
        "On average, 30 people were trained a year (2021/22 to 2023/24)",
        "60% of firms say the council listens to them",
    ]
    assert cards[0].bars == [("2022/23", "50 more", 100, False), ("2023/24", "20 fewer", 40, True)]
    assert cards[1].plot.main.values == [100, None, 60]
    assert cards[1].plot.context.values == [100, 150, 120]


def test_withheld_year_breaks_the_chain():
    jobs = programme_cards(results(5, 6, None, -3))[0]

    assert jobs.heading == "The same firms added 11 jobs between 2021/22 and 2023/24"
    assert jobs.note.startswith("The same firms lost 3 jobs in 2025/26. No change is shown for 2024/25:")


def test_totals_alone_give_no_change():
    assert programme_cards(results(None))[0].heading == "The change over the programme is not known"


def test_released_reports_keep_their_findings():
    jobs = year_cards(results(None), as_released=True)[0]

    assert jobs.heading == "Reported jobs fell 20% between 2021/22 and 2022/23"
    assert jobs.plot.main.values == [500, 400]
