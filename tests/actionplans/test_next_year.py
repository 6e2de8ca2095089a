"""Copying plans into the next year: once, with indicators that start at verified values."""

import datetime as dt
from decimal import Decimal

import pytest
from django.urls import reverse
from django.utils import translation

from actionplans import services
from actionplans.models import ActionPlan, Indicator
from actionplans.services.drafts import Draft, write_drafts
from council.models import Cluster, ProgramYear
from tests.actionplans import build_plans
from tests.actionplans.build_ballots import by_mail, send
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
AUTUMN, WINTER = dt.date(2024, 9, 21), dt.date(2025, 1, 19)


@pytest.fixture
def admin(client, facilitator):
    client.force_login(facilitator)
    with translation.override("en"):
        yield client


@pytest.fixture
def old(facilitator):
    return build_plans.running_plan(by=facilitator)


@pytest.fixture
def year(old):
    Cluster.objects.update(years=4)
    return build_plans.planning_year(1404)


def begin_url():
    return reverse("admin:actionplans_begin", args=[1404])


def copy(admin):
    return admin.post(begin_url(), form_with(admin.get(begin_url()), "plan"), follow=True)


def starts(year):
    return list(Indicator.objects.filter(plan__year=year).values_list("baseline_value", flat=True))


def test_two_tabs_copy_the_plans_once_even_after_a_rename(admin, year):
    first, second = (form_with(admin.get(begin_url()), "plan") for _tab in range(2))
    admin.post(begin_url(), first)
    year.plans.update(title="نام تازه")

    again = admin.post(begin_url(), second, follow=True)

    assert list(year.plans.values_list("title", "weight")) == [("نام تازه", 100)]
    assert "Nothing was copied again." in again.text
    assert [row["is_there"] for row in admin.get(begin_url()).context["from_plans"]] == [True]


def test_two_tabs_open_one_year(admin, old):
    Cluster.objects.update(years=9)
    url = reverse("admin:actionplans_planning")
    tabs = [form_with(admin.get(url), "year") for _tab in range(2)]

    targets = [admin.post(url, tab).url for tab in tabs]

    assert (targets, ProgramYear.objects.count()) == ([begin_url()] * 2, 2)


def test_indicators_start_at_the_last_verified_value_or_at_zero(admin, old, year):
    fields = [{}, {"baseline_value": 9}, {"is_yearly": True}, {"measure": "certificates"}, {"measure": "satisfaction"}]
    corrected, unverified, *counted = [build.indicator(old, **values) for values in fields]
    build.reading(corrected, Decimal(130), AUTUMN, verified=Decimal(127))
    build.reading(corrected, Decimal(131), WINTER)
    build.reading(unverified, Decimal(36), WINTER)
    for indicator in counted:
        build.reading(indicator, Decimal(70), AUTUMN, verified=Decimal(70))

    copy(admin)

    assert starts(year) == [127, 9, 0, 0, 70]


def test_a_later_verdict_moves_the_start_unless_somebody_set_it(admin, old, year, supervisor):
    readings = [build.reading(build.indicator(old), Decimal(36), WINTER) for _one in range(2)]
    copy(admin)
    Indicator.objects.filter(plan__year=year, number=2).update(baseline_value=5)

    for reading in readings:
        services.verify_reading(reading=reading, by=supervisor)
    assert starts(year) == [36, 5]

    services.return_reading(reading=readings[0], by=supervisor, reason="سند ندارد")
    assert starts(year) == [0, 5]


def test_a_later_verdict_does_not_change_what_is_under_ballot(admin, old, year, supervisor):
    reading, decision = build.reading(build.indicator(old), Decimal(36), WINTER), by_mail()
    copy(admin)
    services.propose_plans(decision=decision, plans=year.plans.all(), by=supervisor)
    send(decision, supervisor)

    services.verify_reading(reading=reading, by=supervisor)

    assert starts(year) == [0]


def test_a_target_that_is_already_reached_is_flagged_before_the_plan_is_proposed(admin, old, year):
    build.reading(build.indicator(old, target=200, title_en="Firms"), Decimal(203), verified=Decimal(203))
    build.indicator(old, baseline_value=14, target=7, direction="down")
    warning = f"{old}: “1. Firms” starts at 203 (higher is better), so its target of 200 is already reached."

    assert "A target is already reached" in copy(admin).text
    data = {"decision": build_plans.proposed_decision(old.year).pk, "plans": [year.plans.get().pk]}
    assert admin.post(reverse("admin:actionplans_propose", args=[1404]), data).context["form"].asks == [warning]
    assert year.plans.get().state == "draft"


def test_replacing_a_draft_keeps_two_rows_of_one_title(year, facilitator):
    draft = build_plans.draft(year, "100")
    rows = [Indicator(title="یکی", unit="نفر", target=target) for target in (1, 2)]

    write_drafts(year=year, drafts=[Draft(ActionPlan(title="تازه"), indicators=rows, there=draft)], by=facilitator)

    assert list(draft.indicators.values_list("target", flat=True)) == [1, 2]


@pytest.mark.engines
def test_a_verified_value_with_decimals_is_copied(admin, old, year, facilitator, supervisor):
    reading = services.record_reading(
        indicator=build.indicator(old), as_of=AUTUMN, value=Decimal("3.6"), by=facilitator
    )
    services.verify_reading(reading=reading, by=supervisor, value=reading.value)

    copy(admin)

    assert starts(year) == [Decimal("3.6")]


def test_a_refused_copy_names_the_plan_and_the_field(admin, old, year):
    build.indicator(old, title_en="Jobs")
    Indicator.objects.update(unit="")

    assert f"\u2068{old}\u2069 › 1. Jobs › unit: This field cannot be blank." in copy(admin).text
