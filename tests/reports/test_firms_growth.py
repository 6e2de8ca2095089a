"""The sums of the firms beside those of the year before, of too few firms, of none, and of a sample."""

import pytest

from actionplans.registries.measures import awaiting_totals
from members.models import ReturnRound
from members.services import returns
from members.services.growth import grown_anew
from members.services.returns import close_round
from tests.members import build_firms
from tests.reports.build_year import small_year
from tests.reports.test_firms_block import FILE, FIRMS, YEAR, figures_of, file_many
from tests.support import build

pytestmark = pytest.mark.django_db


def test_growth_is_that_of_the_firms_that_filed_in_both_years(client):
    """Six firms have 10 people each, then 12. Three others come, three go: their 100 and 50 are no growth."""
    small_year()
    before, year = build.year(1402, state="closed"), build.year(1403)
    firms = [build_firms.firm(active_since=build_firms.LONG_AGO) for _number in range(12)]
    for firm in firms[:9]:
        build_firms.firm_return(firm, before, staff=10 if firm in firms[:6] else 50, women=4)
    assert figures_of(client.get("/progress/1402/firms/"))["total"]["changes"] == {}
    for firm in [*firms[:6], *firms[9:]]:
        build_firms.firm_return(firm, year, staff=12 if firm in firms[:6] else 100, women=4)

    total = figures_of(client.get(FIRMS))["total"]

    assert total["staff"] == "۳۷۲"
    assert total["changes"] == {
        "firms": "بدون تغییر نسبت به سال قبل",
        "staff": "۱۲ بیشتر از سال قبل در همان بنگاه‌ها",
        "women": "بدون تغییر نسبت به سال قبل در همان بنگاه‌ها",
        "graduates": "بدون تغییر نسبت به سال قبل در همان بنگاه‌ها",
    }
    opened = ReturnRound.objects.get(year=year)
    assert opened.growth == grown_anew(opened) == [6, 12, 0, 0]


def test_growth_that_would_tell_of_one_new_firm_is_not_shown(client):
    small_year()
    before, year = build.year(1402, state="closed"), build.year(1403)
    for _number in range(6):
        firm = build_firms.firm(active_since=build_firms.LONG_AGO)
        build_firms.firm_return(firm, before)
        build_firms.firm_return(firm, year)
    assert "staff" in figures_of(client.get(FIRMS))["total"]["changes"]

    build_firms.firm_return(year=year, staff=77)

    assert list(figures_of(client.get(FIRMS))["total"]["changes"]) == ["firms"]


def test_corrections_on_both_sides_move_the_growth(staff):
    before, year, firm = build.year(1402), build.year(1403), build_firms.firm(active_since=build_firms.LONG_AGO)
    first = build_firms.firm_return(firm, year, staff=20)
    opened = ReturnRound.objects.get(year=year)
    earlier = build_firms.firm_return(firm, before, staff=10)
    for own, seen, people, growth in ((before, earlier, 15, 5), (year, first, 40, 25)):
        returns.file_return(
            firm=firm, return_round=build_firms.return_round(own), figures=build_firms.figures(staff=people),
            by=staff, seen_version=seen.row_version,
        )  # fmt: skip
        opened.refresh_from_db()
        assert opened.growth == grown_anew(opened) == [1, growth, 0, 0]


def test_under_five_firms_no_figure_is_shown(client):
    small_year()
    for _number in range(4):
        build_firms.firm_return(staff=77)
    close_round(return_round=build_firms.return_round(), by=None)

    page, home = client.get(YEAR), client.get("/").content.decode()

    [fact] = page.context["facts"]
    assert (fact["figure"], "پنج" in fact["note"]) == ("—", True)
    assert "۷۷" not in page.content.decode()
    assert "۷۷" not in home
    assert client.get(FILE).content.decode("utf-8-sig").count("\n") == 1
    assert "۴ " not in client.get(FIRMS).content.decode().partition("<main")[2].partition("made")[0]


def test_jobs_indicator_awaits_the_survey():
    plan = small_year().one
    indicator, survey = build.indicator(plan, number=50, measure="jobs"), build_firms.return_round()
    assert awaiting_totals(plan.year) == [indicator]
    close_round(return_round=survey, by=None)
    assert awaiting_totals(plan.year) == []


def test_without_a_return_the_yearly_page_says_nothing(client):
    small_year()

    assert client.get(YEAR).context["facts"] == []
    assert "پرسشنامه این سال هنوز فعال نشده" in client.get(FIRMS).content.decode()
    build_firms.return_round()
    assert "هنوز" in client.get(FIRMS).content.decode()
    assert client.get("/progress/1399/firms/").status_code == 404


def test_sums_of_a_sample_bear_its_mark(client, case):
    small_year()
    file_many(is_sample=True)

    for path in (YEAR, FIRMS, "/", "/en/progress/1403/firms/"):
        with case(path=path):
            page = client.get(path)
            assert "نمونه" in page.text or "Sample" in page.text
            assert page.context["sample"] is True
    assert client.get(FILE).content.decode("utf-8-sig").splitlines()[1].endswith("بله")
