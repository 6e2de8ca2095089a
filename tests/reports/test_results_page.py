"""The results page states what the public sums show, bad news too, and invents nothing."""

import datetime as dt

import pytest
from django.urls import reverse
from django.utils import timezone

from filing.models import StateChange
from members.models import Firm, FirmReview, MembershipGap
from members.services.leaving import leave_cluster
from members.services.merging import merge_firms
from persian.jalali import today
from reports.models import PriceIndex
from tests.members import build_firms
from tests.reports.build_results import BILLION, index, members, survey, visit
from tests.reports.results_page import PAGE, headings
from tests.support import build

pytestmark = pytest.mark.django_db


def test_one_good_year_does_not_hide_a_longer_fall(client):
    firms = members(10)
    for year, level, sales, staff in [(1401, 100, 10, 20), (1402, 150, 10, 10), (1403, 200, 14, 11)]:
        survey(year, firms, local_sales=sales * BILLION, staff=staff)
        index(year, level)

    assert client.get(PAGE).context["lead"] == (
        "In 2024/25, member firms added jobs and local sales grew faster than prices. "
        "Between 2022/23 and 2024/25, member firms lost jobs and local sales fell in real terms."
    )


def test_a_single_year_has_figures_but_no_line_chart(client):
    survey(1403, members(5), local_sales=BILLION)

    assert [card.chart for card in client.get(PAGE).context["cards"]] == [""] * 3
    assert headings(client)["jobs"] == "Responding firms employed 50 people in 2024/25"


def test_new_firms_are_not_growth(client):
    same = members(6)
    survey(1402, same, local_sales=BILLION)
    survey(1403, same + members(6), local_sales=BILLION)
    index(1402, 100)
    index(1403, 100)

    found = headings(client)

    assert found["jobs"] == "Employment in the same firms did not change in 2024/25"
    assert found["local_sales"] == "The same firms’ local sales did not change in real terms in 2024/25"


def test_totals_are_levels_where_the_same_firms_would_expose_a_newcomer(client):
    same = members(9)
    survey(1402, same, local_sales=BILLION)
    survey(1403, same + members(1), local_sales=BILLION)
    index(1402, 100)
    index(1403, 145)

    found = headings(client)

    assert found["jobs"] == "Responding firms employed 100 people in 2024/25"
    assert found["local_sales"] == "Firms reported local sales of 10 billion rials in 2024/25"
    assert [card.chart for card in client.get(PAGE).context["cards"]] == [""] * 3


def test_absent_large_firms_are_no_loss(client):
    firms, largest = members(12), members(3)
    for year, staff in ((1401, 10), (1402, 11), (1403, 12)):
        for firm in largest if year < 1403 else ():
            build_firms.firm_return(firm, build.year(year), is_published=False, staff=100)
        survey(year, firms, staff=staff)

    page = client.get(PAGE)

    assert page.context["lead"] == "In 2024/25, member firms added jobs."
    assert "The same firms added 24 jobs between 2022/23 and 2024/25." in page.text
    assert "144 people in 2024/25. This total covers 12 of 15 firms (80%)." in page.text


def test_one_dissenter_hides_nothing(client):
    survey(1403, members(5), verdict=["agree"] * 4 + ["disagree"])

    assert client.get(PAGE).context["verdict"]["heading"].startswith("80% of firms say membership is worth")


def test_a_survey_that_few_have_answered_so_far_is_no_fall(client):
    firms = members(12)
    survey(1402, firms, local_sales=BILLION)
    survey(1403, firms[:5], local_sales=BILLION, closed=False)
    index(1402, 100)
    index(1403, 100)

    assert headings(client)["local_sales"] == "Firms reported local sales of 5 billion rials in 2024/25"
    assert "5 of 12 firms responded for 2024/25 (42%)" in client.get(PAGE).text


def test_firms_reached_are_counted_once_among_the_years_members(client):
    firms = members(4)
    visit(1403, firms[:3] + firms[:1])

    assert headings(client) == {"reach": "The cluster has reached 75% of its members so far in 2024/25"}


def test_a_visit_does_not_make_an_applicant_or_a_former_member_a_member(client):
    reached, _other, former = members(3)
    Firm.objects.filter(pk=former.pk).update(state="left")
    applicant, entered_later = build_firms.firm(state="applied"), build_firms.firm(active_since=today())
    build_firms.firm(active_since=today())
    visit(1403, [reached, former, applicant, entered_later])

    [row] = client.get("/api/v1/results").json()["rows"]

    assert (row["firms_reached"], row["members"]) == (2, 3)


def test_a_years_members_follow_gaps_and_merges(client, staff):
    reached, away, merged, duplicate = members(4)
    year = build.year(1403)
    visit(1403, [reached])
    MembershipGap.objects.create(firm=away, left_on=year.start - dt.timedelta(days=9), rejoined_on=today())
    leave_cluster(firm=away, by=staff)
    assert client.get("/api/v1/results").json()["rows"][0]["members"] == 3

    Firm.objects.filter(pk=merged.pk).update(state="left")
    FirmReview.objects.create(firm=merged, round=1, act="left", at=timezone.now() - dt.timedelta(days=1500))
    leave_cluster(firm=duplicate, by=staff)
    merge_firms(keep=merged, duplicate=duplicate, by=staff)
    assert headings(client) == {"reach": "The cluster has reached 50% of its members so far in 2024/25"}


def test_an_empty_portal_and_a_survey_of_four_show_no_figures(client):
    assert "Jobs and sales appear here once" in client.get(PAGE).text
    survey(1403, members(4), staff=777, verdict=["agree"] * 4)

    response = client.get(PAGE)

    assert ("Jobs and sales appear here once" in response.text, response.context["verdict"]) == (True, None)
    assert client.get("/api/v1/results").json()["rows"][0]["staff"] is None


def test_the_comparison_of_years_leads_with_constant_prices(client):
    for year in (1402, 1403):
        plan = build.plan(year=build.year(year))
        build.activity(plan)
        build.approve(plan)
        build.funding(plan, approved=2 * BILLION)
    index(1402, 100, is_sample=True)
    index(1403, 145)

    response = client.get("/en/progress/compare/")

    money = [group for group in response.context["groups"] if group["title"].startswith("Budget")]
    assert [(group["title"], [cell["words"] for cell in group["lines"][0]["cells"]]) for group in money] == [
        ("Budget at constant 2024/25 prices", ["2.9 billion rials", "2 billion rials"]),
        ("Budget at current prices", ["2 billion rials", "2 billion rials"]),
    ]
    assert "Price index for 2023/24: 100. Source: SCI. The price index is sample data." in response.text


def test_staff_enter_one_index_a_year_with_its_source(client, staff):
    client.force_login(staff)
    add, typed = (
        reverse("admin:reports_priceindex_add"),
        {"year": build.year().pk, "value": "۱۴۵٫۵", "source": "مرکز آمار"},
    )

    def errors(**changes):
        return list(client.post(add, typed | changes).context["adminform"].form.errors)

    assert (errors(source=""), errors(value="0")) == (["source"], ["value"])
    assert client.post(add, typed).status_code == 302
    assert errors(value="150") == ["year"]
    assert str(PriceIndex.objects.get().value) == "145.50"
    assert StateChange.objects.get(model="reports.priceindex").by == staff
