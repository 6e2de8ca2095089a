"""A plan across years: the strip, the indicators' tables, the predecessor page and the API."""

import datetime as dt

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from actionplans.admin import stale_indicators
from actionplans.domain.progress import facts_kept
from actionplans.models import ActionPlan, Indicator, PaymentReversal
from actionplans.services.predecessors import set_predecessor
from tests.market.build_findings import give_back
from tests.reports.shown import section, sections, shown, texts
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


def plan_of(number, earlier=None, *, value=None, percent=50, is_draft=False, **fields):
    """With one indicator whose target is 20; its figures are of the year's hundredth day."""
    year = build.year(number)
    day, plan = year.start + dt.timedelta(days=99), build.plan(year=year, copied_from=earlier)
    build.activity(plan, verified=percent, as_of=day)
    source = earlier and earlier.indicators.first()
    indicator = build.indicator(plan, target=20, unit_en="people", **{"copied_from": source} | fields)
    if value is not None:
        build.reading(indicator, value + 5, day, verified=value)
    if not is_draft:
        build.approve(plan, in_force_on=year.start)
    return plan


def page(client, year, query=""):
    return client.get(f"/en/progress/{year}/plans/1/history/{query}")


def table(response):
    return section(response, "indicators").rows()[1:]


def test_every_year_shows_all_approved_years_with_their_verified_values(client, desk):
    build.year(state="closed")
    build.year(1404, state="closed")
    first = plan_of(1403, value=17, percent=100)
    build.payment(build.funding(first, approved=1_000_000), 400_000)
    reversed_one = build.payment(first.fundings.get(), 100_000)
    PaymentReversal.objects.create(payment=reversed_one, reason="Twice", by=build.user())
    give_back(build.reading(first.indicators.get(), 99, verified=99))
    last = plan_of(1405, plan_of(1404, first, value=21), value=3)
    plan_of(1406, last, is_draft=True)
    Indicator.objects.update(target=77)  # not approved

    response = page(desk, 1404)

    assert (
        texts(section(response, "years"), "li")[0]
        == "2024/25 Completed 100% done 0 of 1 target met · 400,000 rials paid"
    )
    assert texts(section(response, "years"), "li")[1].endswith("0 of 1 target met so far")
    assert [url for _text, url in section(response, "years").links()] == [
        f"/en/progress/{year}/plans/1/" for year in (1403, 1405)
    ]
    assert table(response) == [["2024/25", "17", "20"], ["2025/26", "21", "20"], ["2026/27", "3", "20"]]
    assert table(page(client, 1403)) == table(page(client, 1405)) == table(response)
    assert table(page(client, 1404, "?as_of=1404-02-01")) == [["2024/25", "17", "20"], ["2025/26", "No data", "20"]]


def test_reused_facts_give_the_same_years(client, monkeypatch):
    plan_of(1405, plan_of(1404, plan_of(1403, percent=80)), percent=30)
    fresh = texts(section(page(client, 1404), "years"), "li")
    kept = facts_kept.KeptFacts()
    monkeypatch.setattr(facts_kept, "may_be_taken_back", lambda: False)
    monkeypatch.setattr("reports.domain.reading.plan_years.KEPT", kept)
    monkeypatch.setattr("actionplans.domain.progress.figures.KEPT", kept)
    assert texts(section(page(client, 1404), "years"), "li") == fresh
    assert len(kept.plans) == 3


def test_unconfirmed_unit_starts_a_new_table(client):
    second = plan_of(1404, plan_of(1403, value=17), value=2, unit="بنگاه")
    plan_of(1405, second, value=3, unit="بنگاه")

    assert table(page(client, 1403)) == [["2024/25", "17", "20"]]
    assert table(page(client, 1405)) == [["2025/26", "2", "20"], ["2026/27", "3", "20"]]
    assert "measured differently" in section(page(client, 1405), "indicators").text


def test_table_follows_a_confirmed_link(client, facilitator):
    plan = plan_of(1404, plan_of(1403, value=17), value=2, unit="کارآموز")
    client.force_login(facilitator)
    submit_form(client, reverse("admin:actionplans_predecessor", args=[plan.pk]), {"earlier": plan.copied_from_id})

    response = page(client, 1404)

    assert table(response) == [["2024/25", "17", "20"], ["2025/26", "2", "20"]]
    assert "Wording in 2024/25" in section(response, "indicators").text


def test_other_unit_is_not_linked(facilitator):
    first, second = plan_of(1403), plan_of(1404, unit="ساعت")

    set_predecessor(plan=second, earlier=first, by=facilitator)

    assert second.indicators.get().copied_from is None


def test_a_new_indicator_was_not_measured_before_and_lower_can_be_better(client):
    build.year(state="closed")
    build.year(1404, state="closed")
    plan_of(1404, plan_of(1403, value=17), value=-2, copied_from=None, direction="down")

    assert table(page(client, 1404)) == [["2025/26", "−2", "at most 20"]]
    assert "(target at most 20) Met" in section(client.get("/en/progress/1404/plans/1/"), "indicators").text


def test_a_draft_between_two_years_is_passed_over_and_never_named(client):
    plan_of(1405, plan_of(1404, plan_of(1403, value=17), value=9, is_draft=True), value=3)

    assert table(page(client, 1405)) == [["2024/25", "17", "20"], ["2026/27", "3", "20"]]
    for name in ("plans", "indicators"):
        assert [row["continues"] for row in client.get(f"/api/v1/{name}").json()["rows"]] == [None, None]


def test_more_years_cost_no_more_queries(client):
    plan, counts = plan_of(1401, value=1), set()
    for number in range(1402, 1406):
        plan = plan_of(number, plan, value=1)
        with CaptureQueriesContext(connection) as queries:
            response = page(client, number)
        counts.add(len(queries))

    assert (len(counts), len(table(response))) == (1, 5)


def test_staff_link_an_imported_plan_and_the_api_names_its_predecessor(desk):
    first, second = plan_of(1403, value=17), plan_of(1404, value=21)
    url = reverse("admin:actionplans_predecessor", args=[second.pk])
    assert "years" not in sections(page(desk, 1404))

    for _twice in range(2):
        assert desk.post(url, {"earlier": first.pk}).status_code == 302

    assert len(table(page(desk, 1404))) == 2
    named = [desk.get(f"/api/v1/{name}?year=1404").json()["rows"][0]["continues"] for name in ("plans", "indicators")]
    assert named == ["1403/1", "1403/1/i1"]
    desk.post(url, {"earlier": first.pk, f"indicator_{second.indicators.get().pk}": ""})
    assert len(table(page(desk, 1404))) == 1
    desk.post(url, {"earlier": ""})
    assert "years" not in sections(page(desk, 1404))


def test_nothing_is_continued_twice_or_backwards(desk, facilitator):
    first = plan_of(1403)
    second, other = plan_of(1404, first), plan_of(1404)
    build.indicator(second)
    both = {f"indicator_{row.pk}": first.indicators.get().pk for row in second.indicators.all()}

    for plan, words in ((other, "already continues that plan"), (second, "must continue a different indicator")):
        response = desk.post(reverse("admin:actionplans_predecessor", args=[plan.pk]), {"earlier": first.pk} | both)
        assert words in shown(response).text
    with pytest.raises(ValidationError, match="earlier year"):
        set_predecessor(plan=first, earlier=second, by=facilitator)


def test_english_timelines_label_months_by_their_last_day(client):
    plan = build.plan()
    build.activity(plan, finish=dt.date(2024, 12, 1))
    build.approve(plan)

    assert texts(section(client.get("/en/progress/1403/plans/"), "gantt"), class_="s")[:3] == [
        "19 Apr",
        "20 May",
        "20 Jun",
    ]


@pytest.mark.engines
def test_an_indicator_without_a_reading_for_four_months_is_a_task(desk, supervisor):
    with time_machine.travel("2024-03-20T08:00Z"):
        unread, read, returned = (plan_of(1403, value=value).indicators.get() for value in (None, 1, 1))
    plan_of(1403, is_removed=True)
    give_back(returned.readings.get())
    ActionPlan.objects.update(state="running")

    for day, expected in (
        ("2024-07-18", []),
        ("2024-07-19", [unread, returned]),
        ("2024-10-26", [unread, read, returned]),
    ):
        with time_machine.travel(f"{day}T08:00Z"):
            assert list(stale_indicators.stale_indicators()) == expected
    build.reading(read, 2, build.LAST_DAY_1403)

    [task] = [item for item in desk.get("/en/admin/").context["waiting"] if "no reading" in item.title]
    assert (task.count, list(desk.get(task.url).context["indicators"])) == (2, [unread, returned])
    assert stale_indicators.waiting_items(supervisor) == []


def test_other_years_show_reported_values(client):
    first = plan_of(1403, is_draft=True)
    build.reading(first.indicators.get(), 64)
    build.reading(build.indicator(first), 100, verified=100)
    build.approve(first)
    plan_of(1404, first)

    response = page(client, 1404)

    assert table(response)[0] == ["2024/25", "64 reported, not verified", "20"]
    assert "1 of 2 targets met so far · 1 reported, not verified" in section(response, "years").text
