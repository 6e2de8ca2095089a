"""Whoever may only read a page of the admin is offered no link or button that refuses them."""

import pytest
from django.urls import reverse

from tests.actionplans import build_ballots
from tests.council.editing import board
from tests.support import build

pytestmark = pytest.mark.django_db


def test_a_seat_names_its_account_without_a_link_to_the_user_admin(client, supervisor):
    seat = build.seat(user=build.user("Account holder"))
    client.force_login(supervisor)

    page = client.get(reverse("admin:council_seat_change", args=[seat.pk])).text

    assert "Account holder" in page
    assert reverse("admin:accounts_user_change", args=[seat.user_id]) not in page


def test_the_meeting_editor_has_a_save_button_only_for_those_who_may_edit(client, supervisor, facilitator):
    url, has_button = board(build.meeting()), []
    for user in (supervisor, facilitator):
        client.force_login(user)
        has_button.append('value="save"' in client.get(url).text)

    assert has_button == [False, True]


def test_an_empty_year_offers_a_new_plan_only_to_those_who_may_add_one(client, supervisor, facilitator):
    url, has_link = reverse("admin:actionplans_year", args=[build.year(state="planning").year]), []
    for user in (supervisor, facilitator):
        client.force_login(user)
        has_link.append(f"{reverse('admin:actionplans_actionplan_add')}?year=" in client.get(url).text)

    assert has_link == [False, True]


def test_the_meeting_link_of_a_proposal_by_mail_leads_a_reader_to_the_decisions(client, supervisor):
    decision = build_ballots.by_mail()
    client.force_login(supervisor)

    page = client.get(board(decision.agenda_item.meeting), follow=True)

    assert (page.status_code, page.request["PATH_INFO"]) == (200, reverse("admin:council_decision_changelist"))


def test_a_closed_year_links_to_its_closing_page_only_for_those_who_close_years(client, supervisor, facilitator):
    year, has_link = build.year(state="closed").year, []
    for user in (supervisor, facilitator):
        client.force_login(user)
        page = client.get(reverse("admin:actionplans_year", args=[year]))
        has_link.append(reverse("admin:actionplans_year_close", args=[year]) in page.text)

    assert has_link == [False, True]
