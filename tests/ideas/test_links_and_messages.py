"""Links to an idea and messages about it follow today's facts; nothing typed is lost."""

import json
import re

import pytest
from django.test import Client
from django.utils import timezone

from accounts.models import User
from council.models import Meeting
from council.registries import subjects
from ideas import services
from ideas.models import Idea
from ideas.notifications.letters import tell_submitter
from members.models import Representative
from post.delivery import deliver_due
from post.models import Message
from tests.accounts.addresses import change_email, sign_in
from tests.accounts.links import confirm_by_code
from tests.ideas import build_ideas, submitting
from tests.members import build_firms
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("empty_cache")]
QUESTION = "هزینه اجرا چقدر است؟"


@pytest.fixture
def of_firm(firm_a, firm_b):
    """A question about a firm's idea, queued for its two people."""
    firm = build_firms.firm()
    for person in (firm_a, firm_b):
        build_firms.representative(firm, person)
    idea = build_ideas.idea(state="asked", question=QUESTION, firm=firm)
    tell_submitter(idea, "asked")
    return idea


def link_sent_to(address):
    return re.search(r"/ideas/track/\S+", Message.objects.get(to=address, kind_name="ideas.progress").body)[0]


def leave(person):
    Representative.objects.filter(user=person).update(left_at=timezone.now())


def test_a_link_stops_working_when_its_holder_leaves_the_firm(client, of_firm, firm_a, firm_b):
    left, stayed = link_sent_to(firm_a.email), link_sent_to(firm_b.email)
    assert QUESTION in client.get(left).text

    leave(firm_a)

    pages = [client.get(left), client.post(f"{left}answer/", {"answer": "صد میلیون"})]
    assert [(page.status_code, QUESTION in page.text) for page in pages] == [(403, False)] * 2
    assert "صد میلیون" in pages[1].text
    assert client.post(f"{stayed}answer/", {"answer": "دویست میلیون"}).status_code == 302
    assert Idea.objects.get().answer == "دویست میلیون"


def test_the_code_of_a_firms_idea_asks_who_is_using_it(client, of_firm, firm_b):
    url = f"/ideas/track/{of_firm.code}/"

    assert (client.get(url).status_code, QUESTION in client.get(url).text) == (403, False)
    assert QUESTION in confirm_by_code(client, url, firm_b.email).text


def test_a_queued_message_does_not_reach_a_former_colleague(of_firm, firm_a, firm_b, mailoutbox):
    leave(firm_a)

    deliver_due()

    assert [mail.to for mail in mailoutbox] == [[firm_b.email]]


def test_a_question_that_was_answered_meanwhile_is_not_sent(of_firm, mailoutbox):
    services.answer_question(idea=of_firm, answer="پاسخ")

    deliver_due()

    assert (mailoutbox, set(Message.objects.values_list("state", flat=True))) == ([], {"dropped"})


def test_an_idea_follows_a_change_of_address_and_the_old_mailbox_loses_it(client):
    person = build.user(email="old@example.org")
    idea = build_ideas.idea(state="asked", question=QUESTION, name=person.full_name, contact="old@example.org")
    url = f"/ideas/track/{idea.code}/"
    assert Client().get(url).status_code == 200
    sign_in(client, person)

    change_email(client, "new@example.org")

    tell_submitter(Idea.objects.get(), "asked")
    opened = [Client().get(url), client.get(url), Client().get(link_sent_to("new@example.org"))]
    assert [page.status_code for page in opened] == [403, 200, 200]


def test_the_code_of_a_closed_account_opens_nothing(client):
    person = build.user()
    idea = build_ideas.idea(user=person, contact=person.email)
    User.objects.filter(pk=person.pk).update(is_active=False)

    assert client.get(f"/ideas/track/{idea.code}/").status_code == 403


def test_an_answer_that_comes_too_late_is_shown_back(client):
    idea = build_ideas.idea(state="rejected", reason="تکراری است")

    assert "پاسخ بلند من" in client.post(f"/ideas/track/{idea.code}/answer/", {"answer": "پاسخ بلند من"}).text


def test_ideas_are_described_without_their_submitter_and_move_with_their_proposal(staff):
    old, new = build.decision(), build.decision()
    adopted, declined, waiting = (
        build_ideas.idea("shortlisted", name="سارا کریمی", agenda_item=old.agenda_item) for _one in range(3)
    )
    services.propose_ideas(decision=old, ideas=[adopted], act="adopt", by=staff)
    services.propose_ideas(decision=old, ideas=[declined], act="reject", reason="پرهزینه است", by=staff)
    shown = subjects.snapshot(old)

    subjects.move(old, new, staff)
    subjects.move_item(old.agenda_item, new.agenda_item, staff)

    assert [item["title"]["en"] for item in shown] == [adopted.title, str(declined.pk)]
    assert [
        text in json.dumps(shown, ensure_ascii=False) for text in (adopted.solution, declined.title, adopted.name)
    ] == [True, True, False]
    assert (subjects.snapshot(old), subjects.snapshot(new)) == ([], shown)
    assert set(new.agenda_item.ideas.all()) == {adopted, declined, waiting}


def test_a_rejected_proposal_takes_along_only_the_ideas_that_still_wait_for_it(staff):
    waiting, elsewhere, dropped = (build_ideas.idea("shortlisted") for _idea in range(3))
    rejected, other, again = build.decision(), build.decision(), build.decision()
    services.propose_ideas(decision=rejected, ideas=[waiting, elsewhere, dropped], act="adopt", by=staff)
    rejected.state = "rejected"
    rejected.save()
    services.propose_ideas(decision=other, ideas=[elsewhere], act="adopt", by=staff)
    services.leave_shortlist(idea=dropped, by=staff)

    subjects.move(rejected, again, staff)

    assert [row.idea for row in again.idea_proposals.all()] == list(again.agenda_item.ideas.all()) == [waiting]


def test_an_idea_on_a_cancelled_meeting_can_be_proposed_again(staff):
    idea, old, new = build_ideas.idea("shortlisted"), build.decision(), build.decision()
    services.propose_ideas(decision=old, ideas=[idea], act="adopt", by=staff)
    Meeting.objects.filter(pk=old.agenda_item.meeting_id).update(state=Meeting.State.CANCELLED)
    assert list(Idea.objects.to_decide()) == [idea]

    services.propose_ideas(decision=new, ideas=[idea], act="adopt", by=staff)

    assert [row.decision for row in idea.proposals.all()] == [new]


def test_changes_to_a_draft_that_another_tab_has_sent_are_shown_back(client):
    page = submitting.begin(client)
    submitting.type_in(client, page)
    submitting.send(client, page)

    same, changed = (submitting.type_in(client, page, **typed) for typed in ({}, {"solution": "راهی بهتر"}))

    assert (same.status_code, changed.status_code, "راهی بهتر" in changed.text) == (302, 409, True)


def test_a_score_that_comes_too_late_is_shown_back(client, council_member):
    idea = build_ideas.idea("scored")
    build_ideas.score(idea, council_member, (3, 3, 3, 3))
    client.force_login(council_member)

    page = client.post(f"/ideas/scoring/{idea.pk}/", {"act": "score", "comment": "نظر بلند من"})

    assert (page.status_code, "نظر بلند من" in page.text) == (422, True)


def test_the_day_of_a_decision_is_that_of_its_meeting(client):
    idea = build_ideas.idea("adopted", decision=build.adopted_decision())

    assert "۲۶ اردیبهشت ۱۴۰۳" in client.get(f"/ideas/track/{idea.code}/").text
