"""A row that nobody touched is no entry, whatever the page put into it and whatever changed since."""

from decimal import Decimal

import pytest
from django.urls import reverse

from tests.actionplans import build_plans
from tests.actionplans.build_desk import SHAHRIVAR_31, approved_plan, entries, plan_url, problems
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
WHY = {"obstacle": "قرارداد امضا نشد.", "corrective_action": "پیگیری از اداره کل."}


@pytest.fixture
def rows(client, facilitator):
    """Four activities; three were reported twice, each time with another obstacle."""
    client.force_login(facilitator)
    _plan, activities = approved_plan("40", "20", "20", "20")
    for activity in activities[1:]:
        build.entry(
            activity, Decimal("10"), as_of=build.APPROVAL_DAY, obstacle="بودجه نرسید.", corrective_action="نامه"
        )
        build.entry(activity, Decimal("20"), as_of=SHAHRIVAR_31, **WHY)
    return activities


def opened(client, day="1403-06-31"):
    """The form as the browser holds it."""
    return form_with(client.get(plan_url(), {"as_of": day}), "as_of")


def test_choosing_an_earlier_day_records_only_the_row_that_was_filled(client, rows):
    page = opened(client)
    page |= {"as_of": ["1403/06/20"], f"a{rows[0].pk}-percent": ["60"], "act": ["save"]}

    response = client.post(plan_url(), page)

    assert response.status_code == 302
    assert entries(rows[0]) == [Decimal("60")]
    assert [len(entries(row)) for row in rows[1:]] == [2, 2, 2]


def test_a_text_that_was_changed_on_the_page_counts_though_the_earlier_day_says_the_same(client, rows):
    page = opened(client)
    page |= {"as_of": ["1403/06/20"], f"a{rows[1].pk}-obstacle": ["بودجه نرسید."], "act": ["save"]}

    response = client.post(plan_url(), page)

    assert problems(response) == {2: ["مقدار جدید را وارد کنید یا «بدون تغییر» را علامت بزنید."]}


def test_unchanged_means_the_value_that_the_page_showed(client, rows):
    page = opened(client)
    page |= {"as_of": ["1403/06/20"], f"a{rows[1].pk}-same": ["on"], "act": ["save"]}

    response = client.post(plan_url(), page)

    [[said]] = problems(response).values()
    assert "۱۰" in said
    assert len(entries(rows[1])) == 2


def test_a_weight_that_a_decision_changed_meanwhile_is_not_proposed_back(client, staff):
    client.force_login(staff)
    year = build_plans.planning_year()
    first, second = build_plans.approved(year, "60", "40", by=staff)
    decision = build_plans.proposed_decision(year)
    address = reverse("admin:actionplans_weights", args=[1403])
    page = form_with(client.get(address), f"weight-{first.pk}")
    type(first).objects.filter(pk=first.pk).update(weight=Decimal("55"))

    response = client.post(address, page | {"decision": [str(decision.pk)], f"weight-{second.pk}": ["45"]})

    assert response.status_code == 302
    assert list(decision.plan_proposals.values_list("plan", "payload")) == [(second.pk, {"weight": "45"})]
