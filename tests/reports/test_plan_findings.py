"""The page of a plan lists what it remedies, and its story begins with what was found and ends with what it closed."""

import datetime as dt

import pytest

from market.models import Finding
from tests.market import build_findings as make
from tests.reports.shown import section

pytestmark = pytest.mark.django_db
State = Finding.State
PAGE = "/progress/1403/plans/1/history/"


def test_the_plan_lists_its_findings_with_where_they_stand(client, supervisor):
    plan = make.approved_plan(1)
    row, proof = make.closed(plan, title="کمبود نیرو")
    row.links.update(note="با دوره‌ها")
    make.addressed(plan, title="کمبود بازار")
    make.link(make.finding(title="نپذیرفته"), plan)
    make.link(make.finding(State.REJECTED, title="ناروا"), plan)
    make.addressed(make.approved_plan(2), title="از برنامه دیگر")

    part = section(client.get(PAGE), "findings")

    assert [item.text for item in part.all("li")] == [
        (
            "۱. کمبود نیرو بسته‌شده با مستندات کمبود کل خوشه شناسایی در ۱۲ خرداد ۱۴۰۳ بسته‌شده در ۱۰ مهر ۱۴۰۳ "
            "گزارش رفع با دوره‌ها"
        ),
        "۲. کمبود بازار دارای برنامه کمبود کل خوشه شناسایی در ۱۲ خرداد ۱۴۰۳",
    ]
    assert ("گزارش رفع", f"#reading-{proof.pk}") in part.links()
    client.force_login(supervisor)
    read = section(client.get(PAGE), "findings").text
    assert ("نپذیرفته" in read, "ناروا" in read) == (True, False)


def test_only_the_closing_plan_links_its_report(client):
    row, _proof = make.closed(make.approved_plan(1))
    make.link(row, make.approved_plan(2))

    assert "گزارش رفع" not in section(client.get("/progress/1403/plans/2/history/"), "findings").text


@pytest.mark.parametrize("rows", [1, 3])
def test_findings_cost_the_page_of_a_plan_one_question(client, django_assert_num_queries, rows):
    plan = make.approved_plan(1)
    for _number in range(rows):
        make.closed(plan)
        row = make.finding(State.CLOSED, closing_entry=make.entry(plan), closed_on=dt.date(2024, 10, 1))
        make.link(row, plan)
    with django_assert_num_queries(23):
        client.get(PAGE)
