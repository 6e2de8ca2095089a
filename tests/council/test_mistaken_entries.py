"""Wrong voting rules and appointments can be corrected, and the person concerned is told."""

import pytest
from django.urls import reverse

from council.services import adopt_decision
from council.services.agents import appoint_agent, dismiss_agent
from council.services.revoking import revoke_decision
from tests.support import build
from tests.support.forms import submit_form
from tests.support.outbox import last_message

pytestmark = pytest.mark.usefixtures("db", "english")


def test_revocation_frees_the_rule(staff_client, staff):
    url = reverse("admin:council_councilrule_change", args=[build.rule().pk])
    meeting = build.meeting()
    build.attendance(meeting, build.seat())
    decision = adopt_decision(decision=build.decision(build.agenda_item(meeting), by_consensus=True), by=staff)
    assert not staff_client.get(url).context["has_change_permission"]

    revoke_decision(decision=decision, by=staff, why="Wrong quorum")

    assert staff_client.get(url).context["has_change_permission"]


def test_removed_representative_is_told(staff):
    user = build.user(language="en")
    agent = appoint_agent(institution=build.institution(), contact=user.email, full_name=user.full_name, by=staff)

    dismiss_agent(agent=agent, by=staff)

    assert "You no longer represent" in last_message().body


@pytest.mark.parametrize(("page", "values"), [("change", {"user": ""}), ("delete", {"post": "yes"})])
def test_mistaken_seat_holder_is_told(staff_client, page, values):
    seat = build.seat(user=build.user(language="en"))

    submit_form(staff_client, reverse(f"admin:council_seat_{page}", args=[seat.pk]), values)

    assert "was revoked" in last_message().body


def test_deletion_says_it_is_final(staff_client):
    page = staff_client.get(reverse("admin:council_seat_delete", args=[build.seat().pk]))

    assert "This cannot be undone." in page.text
