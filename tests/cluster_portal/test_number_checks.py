"""“Records to review” lists the public texts with a private number that the user can edit or withhold."""

import pytest
from django.apps import apps
from django.urls import reverse

from actionplans import services
from cluster_portal.number_checks import EDITABLE
from council.models import AgendaItem, Meeting, Section
from persian.public_texts import number_free_columns
from tests.actionplans import build_money
from tests.simulation.browser import Browser
from tests.support import build
from tests.support.forms import submit_form
from tests.support.private_numbers import MASKED, PHONE, TEXT, numbers_allowed

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
PROBLEM = f"“{MASKED}” has a private number: {PHONE}."


def review(user):
    browser = Browser(user, lambda: None)
    browser.sign_in()
    return browser.open(reverse("admin:data_review"))


def links(user):
    """Where the findings about numbers lead."""
    return review(user).tree.xpath("//section[starts-with(h2, 'Private numbers')]//a/@href")


def test_editable_text_is_listed_until_it_is_saved(staff, staff_client):
    with numbers_allowed():
        Section.objects.create(name="Food", text=TEXT, order=1)
    assert PROBLEM in review(staff).text

    [url] = links(staff)
    submit_form(staff_client, url, {"text": "Ask the office"}).accepted()

    assert links(staff) == []


def test_reason_is_listed_until_it_is_withheld(facilitator, desk):
    with numbers_allowed():
        services.reverse_payment(payment=build.payment(build_money.approved_funding()), reason=TEXT, by=facilitator)

    [url] = links(facilitator)
    submit_form(desk, url, {"reason": "Personal details"}).accepted()

    assert links(facilitator) == []


def test_verdict_is_listed_only_for_the_supervisor(facilitator, supervisor):
    with numbers_allowed():
        build.entry(build_money.approved_plan().activities.get(), returned=TEXT)
    assert len(links(supervisor)) == 1
    assert links(facilitator) == []


def test_agenda_is_listed_only_while_it_is_open(facilitator):
    meeting = build.agenda_item(build.meeting()).meeting
    AgendaItem.objects.update(text=TEXT)
    assert links(facilitator) == [reverse("admin:council_meeting_board", args=[meeting.pk])]

    Meeting.objects.update(state=Meeting.State.PUBLISHED)

    assert links(facilitator) == []


def test_plans_contact_is_not_listed(facilitator):
    with numbers_allowed():
        plan = build.plan(contact=TEXT)
        build.activity(plan, title=TEXT)
    assert links(facilitator) == [reverse("admin:actionplans_edit", args=[plan.pk])]


def test_each_editable_model_has_public_texts():
    assert [kind.label for kind in EDITABLE if not number_free_columns(apps.get_model(kind.label))] == []
