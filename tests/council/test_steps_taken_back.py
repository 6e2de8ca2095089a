"""What ended a meeting by a slip is taken back with a reason, until its minutes are published."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from pytest_django.asserts import assertContains, assertNotContains

from council import services
from council.domain.minutes.check import faults
from council.models import Decision, Meeting, Minutes, TakenBackMinutes
from filing.models import StateChange
from tests.council.build_council import ready
from tests.council.editing import decide
from tests.support import build

pytestmark = pytest.mark.django_db


def refusal(meeting, by, why="اشتباه"):
    with pytest.raises(ValidationError) as caught:
        services.take_back_step(meeting=meeting, by=by, why=why)
    return caught.value


def test_confirmed_minutes_are_opened_again_and_what_was_confirmed_is_kept(client, facilitator):
    meeting = build.meeting(place="سالن")
    services.move_meeting(meeting=meeting, state="confirmed", by=facilitator)
    first = Minutes.objects.get()
    client.force_login(facilitator)
    back = reverse("admin:council_meeting_take_back", args=[meeting.pk])

    client.post(back, {"why": ""})
    assert Meeting.objects.get().state == "confirmed"
    client.post(back, {"why": "جای نشست نادرست بود"})

    kept = TakenBackMinutes.objects.get()
    assert (Meeting.objects.get().state, Minutes.objects.count()) == ("held", 0)
    assert (kept.document, kept.sha256, kept.reason) == (first.document, first.sha256, "جای نشست نادرست بود")
    Meeting.objects.update(place="تالار")
    services.move_meeting(meeting=meeting, state="confirmed", by=facilitator)
    assert Minutes.objects.get().document["meeting"]["place"] == "تالار"
    assert faults() == []
    book = StateChange.objects.filter(model="council.meeting").order_by("pk").values_list("old", "new")
    assert list(book) == [("held", "confirmed"), ("confirmed", "held"), ("held", "confirmed")]


def test_published_minutes_stay(facilitator):
    meeting = build.meeting(state="published")

    assert refusal(meeting, facilitator).code == "published"


def test_a_meeting_goes_back_to_what_it_was_before_it_was_held(facilitator):
    build.rule()
    called = build.meeting(state="draft")
    services.move_meeting(meeting=called, state="held", by=facilitator)

    assert services.take_back_step(meeting=called, by=facilitator, why="روز دیگری بود").state == "draft"


def test_a_meeting_with_decisions_was_held(facilitator):
    decision = ready(3, 3)
    meeting = decision.agenda_item.meeting
    services.adopt_decision(decision=decision, by=facilitator)
    assert refusal(meeting, facilitator).code == "decided"

    services.revoke_decision(decision=Decision.objects.get(), by=facilitator, why="اشتباه")

    assert services.take_back_step(meeting=meeting, by=facilitator, why="اشتباه").state == "draft"


def test_the_reason_of_a_refused_step_stands_in_its_box_on_the_next_page(client, facilitator):
    decision = ready(3, 3)
    services.adopt_decision(decision=decision, by=facilitator)
    client.force_login(facilitator)
    back = reverse("admin:council_meeting_take_back", args=[decision.agenda_item.meeting.pk])

    page = client.post(back, {"why": "نشست <روز دیگری> بود"}, follow=True)

    assertContains(page, "نشست &lt;روز دیگری&gt; بود</textarea>")
    assertNotContains(client.get(page.request["PATH_INFO"]), "روز دیگری")


def test_a_cancelled_meeting_is_planned_again(facilitator):
    meeting = build.meeting(state="cancelled")

    assert services.take_back_step(meeting=meeting, by=facilitator, why="برگزار می‌شود").state == "draft"


@pytest.mark.parametrize("state", ["rejected", "withdrawn"])
def test_a_proposal_that_was_settled_by_a_slip_is_proposed_again_with_a_reason(client, facilitator, state):
    decision = ready(3, 3)
    services.settle_decision(decision=decision, state=state, by=facilitator)
    client.force_login(facilitator)

    refused = decide(client, decision, "propose")
    assert (refused.status_code, Decision.objects.get().state) == (422, state)
    decide(client, decision, "propose", why="اشتباه ثبت شد")

    assert Decision.objects.get().state == "proposed"
