"""Staff mend a slip in somebody's address: the turn stays, the old address is told, the right one gets its letters."""

import re

import pytest
from django.test import Client

from filing.models import StateChange
from post.models import Message
from tests.support import build
from tests.trainings import build_trainings as make
from trainings.domain.links import OWN_COURSES, learner_token
from trainings.services.learners import erase_learner
from trainings.services.places import enrol

pytestmark = pytest.mark.django_db
WRONG, RIGHT = "sara@exampel.org", "sara@example.org"


@pytest.fixture
def waiting(client, facilitator):
    """Somebody with a slip in the address, first in the queue of a full course."""
    build.cluster()
    client.force_login(facilitator)
    course = make.course(seats=1)
    enrol(course=course, learner=make.learner(), door="staff")
    made = enrol(course=course, learner=make.learner("سارا کریمی", email=WRONG), door="staff")
    enrol(course=course, learner=make.learner(), door="staff")
    return made


def page(learner):
    return f"/admin/trainings/learner/{learner.pk}/address/"


def test_the_turn_stays_and_both_addresses_are_told(client, waiting):
    learner, old_link = waiting.learner, learner_token(waiting.learner)
    assert page(learner) in client.get(f"/admin/trainings/learner/{learner.pk}/change/").text

    done = client.post(page(learner), {"contact": " Sara@Example.org "}, follow=True)

    assert done.redirect_chain[-1][0] == f"/admin/trainings/learner/{learner.pk}/change/"
    waiting.refresh_from_db()
    learner.refresh_from_db()
    assert (learner.email, waiting.state, waiting.number) == (RIGHT, "waiting", 2)
    farewell = Message.objects.filter(to=WRONG).latest("pk")
    assert "سارا" not in farewell.subject + farewell.body
    assert RIGHT not in farewell.body
    [letter] = Message.objects.filter(to=RIGHT)
    assert letter.subject.startswith("شما در فهرست انتظار هستید")
    assert OWN_COURSES.open(re.search(r"/trainings/mine/([^/]+)/", letter.body)[1]).subject == learner
    assert Client().get(f"/trainings/mine/{old_link}/").status_code == 404
    line = StateChange.objects.latest("pk")
    assert (line.model, line.new) == ("trainings.learner", "address corrected")


def test_an_address_of_another_person_is_refused_and_what_was_typed_stays(client, waiting):
    make.learner("علی رضایی", email=RIGHT)

    for typed, reason in ((RIGHT, "علی رضایی"), (WRONG, "همین اطلاعات تماس"), ("sara@", "")):
        refused = client.post(page(waiting.learner), {"contact": typed})
        assert refused.status_code == 422
        assert refused.context["form"]["contact"].value() == typed
        assert reason in str(refused.context["form"].errors["contact"])

    waiting.learner.refresh_from_db()
    assert waiting.learner.email == WRONG


def test_a_mobile_number_is_added_beside_the_mail_and_nobody_is_told_of_a_loss(client, waiting):
    client.post(page(waiting.learner), {"contact": "۰۹۱۶۱۱۱۲۲۳۳"})

    waiting.learner.refresh_from_db()
    assert (waiting.learner.email, waiting.learner.mobile) == (WRONG, "+989161112233")
    assert "۰۹۱۶۱۱۱۲۲۳۳" in client.get(page(waiting.learner)).text
    assert not Message.objects.filter(key__startswith="learner/").exists()


def test_the_letter_to_the_old_address_goes_with_the_person_s_data(client, waiting):
    client.post(page(waiting.learner), {"contact": RIGHT})
    waiting.learner.refresh_from_db()

    erase_learner(learner=waiting.learner, by=None)

    assert set(Message.objects.filter(key__startswith="learner/").values_list("body", flat=True)) == {""}
