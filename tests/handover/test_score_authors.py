"""The scorecard credits each score to the role in which it was given."""

import pytest
from django.contrib.auth.models import Group

from accounts.domain import roles
from accounts.models import User
from handover.services import assess
from persian.jalali import today
from tests.handover import build_handover
from tests.reports.shown import section

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "groups")]


def claims(client):
    """The tick, the two captions, and how often a score is marked."""
    page = client.get("/en/handover/")
    return (
        bool(section(page, "ready").all(class_="icon--verified")),
        "Assessed by the technical supervisor" in page.text,
        "Includes the secretariat’s own scores" in page.text,
        section(page, "criteria").text.count("the secretariat’s own score"),
    )


def test_tick_needs_a_supervisor_behind_every_counted_score(client):
    clerk = User.objects.create_superuser("clerk@example.org", full_name="Clerk")
    first, second = build_handover.criterion(), build_handover.criterion()
    score = {"as_of": today(), "score": 3, "note": "Seen", "by": clerk}
    assess(criterion=first, **score)
    assert claims(client) == (False, False, True, 2)

    clerk.groups.add(Group.objects.get(name=roles.SUPERVISOR))
    assess(criterion=second, **score)
    assert claims(client) == (False, False, True, 2)

    assess(criterion=first, **score)
    clerk.groups.clear()
    assert claims(client) == (True, True, False, 1)
