"""Delete is offered only where it succeeds."""

import pytest
from django.urls import reverse

from actionplans.models import ActionPlan, Activity, Funding, Indicator
from council.models import Seat
from tests.actionplans.editing import elements
from tests.support import build

pytestmark = pytest.mark.django_db


def address(row, page):
    return reverse(f"admin:{row._meta.app_label}_{row._meta.model_name}_{page}", args=[row.pk])


def is_offered(browser, row):
    return address(row, "delete") in browser.get(address(row, "change")).text


def test_a_row_that_others_refer_to_says_so_instead_of_offering_delete(staff_client):
    free, used = build.seat(), build.seat(institution=build.institution())
    build.attendance(build.meeting(), used)

    pages = [staff_client.get(address(row, "change")) for row in (free, used)]

    assert [is_offered(staff_client, row) for row in (free, used, used.institution)] == [True, False, False]
    assert [len(elements(page, "#in-use")) for page in pages] == [0, 1]
    assert elements(pages[1], ".delete-related") == []


def test_a_refused_deletion_leads_back_to_the_list(staff_client):
    seat, seats = build.seat(), reverse("admin:council_seat_changelist")
    build.attendance(build.meeting(), seat)

    one = staff_client.get(address(seat, "delete"))
    chosen = staff_client.post(seats, {"action": "delete_selected", "_selected_action": seat.pk})

    assert [f'<a class="btn" href="{seats}">' in page.text for page in (one, chosen)] == [True, True]
    assert Seat.objects.count() == 1


def full_draft():
    plan = build.plan()
    for _row in range(12):  # more than the page names of the rows that protect one
        build.activity(plan, 5)
    build.indicator(plan)
    build.funding(plan)
    return plan


@pytest.mark.parametrize("is_from_list", [False, True])
def test_a_draft_plan_is_deleted_with_its_own_rows(staff_client, is_from_list):
    plan, other = full_draft(), full_draft()
    assert is_offered(staff_client, plan)

    if is_from_list:
        chosen = {"action": "delete_selected", "_selected_action": plan.pk, "post": "yes"}
        staff_client.post(reverse("admin:actionplans_actionplan_changelist"), chosen)
    else:
        staff_client.post(address(plan, "delete"), {"post": "yes"})

    assert list(ActionPlan.objects.all()) == [other]
    assert [model.objects.count() for model in (Activity, Indicator, Funding)] == [12, 1, 1]


def test_a_draft_stays_while_a_report_or_a_decision_refers_to_one_of_its_rows(staff_client):
    reported, funded = full_draft(), full_draft()
    build.entry(reported.activities.first())
    funded.fundings.update(decision=build.adopted_decision(), approved=1)

    for plan in (reported, funded):
        assert not is_offered(staff_client, plan)
        staff_client.post(address(plan, "delete"), {"post": "yes"})

    assert (ActionPlan.objects.count(), Activity.objects.count()) == (2, 24)
