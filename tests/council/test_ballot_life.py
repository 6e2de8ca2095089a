"""A ballot shows and fixes its subject, follows who holds the seats, and can be resent, extended and withdrawn."""

import datetime as dt

import pytest
import time_machine
from django.core import mail, signing
from django.test import Client
from django.urls import reverse

from accounts.models import User
from accounts.registries import waiting
from council import services
from council.models import Ballot, BallotPaper, Decision, MailRule, Meeting, Seat, SeatElection
from filing import data_checks
from ops.loading.council.removal import remove_council
from persian.digits import localised
from post.delivery import deliver_due
from post.models import Message
from tests.accounts.links import confirm_by_code
from tests.council.build_council import held_meeting
from tests.council.build_council import proposal as at_meeting
from tests.council.voting_by_mail import NOON, choices, close, link, members, newest, page, proposal, send
from tests.support import build
from tests.support.responses import shown_messages

pytestmark = pytest.mark.django_db
YESTERDAY = NOON.date() - dt.timedelta(days=1)
ADDRESSES = ["m1@example.org", "m2@example.org", "m3@example.org"]


@pytest.fixture(autouse=True)
def noon():
    with time_machine.travel(NOON, tick=False) as now:
        yield now


@pytest.fixture
def seats():
    return members()


@pytest.fixture
def decision(desk, seats):
    return send(desk, proposal())


@pytest.fixture
def voter():
    return Client()


def vote(*votes):
    for address, choice in zip(ADDRESSES, votes, strict=False):
        assert Client().post(link(address), {"choice": choice}).status_code == 302


def state_of(decision):
    return Decision.objects.get(pk=decision.pk).state


def end(seat, day):
    Seat.objects.filter(pk=seat.pk).update(valid_to=day)


# The subject -------------------------------------------------------------------
def test_voters_and_staff_see_what_the_proposal_acts_on(desk, voter, decision):
    assert "نادر نامزد" in newest("m1@example.org").body
    assert "نادر نامزد" in voter.get(link("m1@example.org")).text
    assert "نادر نامزد" in desk.get(page(decision)).text


def test_voters_are_told_which_decision_it_supersedes(desk, voter, seats):
    build.rule()
    older = services.adopt_decision(decision=at_meeting(held_meeting(seats)), by=None)
    decision = proposal()
    Decision.objects.filter(pk=decision.pk).update(supersedes=older)
    send(desk, decision)

    assert localised(older.number) in newest("m1@example.org").body
    assert localised(older.number) in voter.get(link("m1@example.org")).text


def test_a_confidential_subject_is_only_behind_the_link(desk, voter, seats):
    decision = proposal()
    Decision.objects.update(confidential_until=dt.date(2099, 1, 1))
    send(desk, decision)

    assert "نادر نامزد" not in newest("m1@example.org").body
    assert "نادر نامزد" in voter.get(link("m1@example.org")).text


def test_a_subject_that_changed_after_the_page_was_opened_is_not_sent(desk, seats):
    decision = proposal()
    seen = desk.get(page(decision)).context["fingerprint"]
    SeatElection.objects.update(person="کس دیگر")

    answer = desk.post(page(decision), {"last_day": "1403/03/19", "seen": seen})

    assert (answer.status_code, Ballot.objects.count()) == (422, 0)


def test_no_candidate_is_added_or_removed_during_the_ballot(desk, decision):
    added = desk.post(
        reverse("admin:council_seatelection_add"), {"decision": decision.pk, "person": "کس دیگر", "role": "actor"}
    )
    election = SeatElection.objects.get()
    desk.post(reverse("admin:council_seatelection_delete", args=[election.pk]), {"post": "yes"})
    chosen = {"action": "delete_selected", "_selected_action": [election.pk], "post": "yes"}
    desk.post(reverse("admin:council_seatelection_changelist"), chosen)

    assert (added.status_code, list(SeatElection.objects.all())) == (200, [election])
    assert "در حال رأی‌گیری مکاتبه‌ای است و قابل تغییر نیست" in added.text


def test_a_subject_that_was_changed_behind_the_lock_is_not_adopted(desk, voter, decision):
    SeatElection.objects.update(person="کس دیگر")
    assert "کس دیگر" not in voter.get(link("m1@example.org")).text
    vote("for", "for", "for")

    shown = desk.get(page(decision)).text
    close(desk, decision)

    assert "کس دیگر" in shown
    assert "/ballot/close/" not in shown
    assert (state_of(decision), Seat.objects.count()) == ("proposed", 3)


def test_a_ballot_sent_without_its_subject_is_listed_until_it_ends(desk, voter, decision):
    assert data_checks.open_findings("council.unseen_subjects") == []
    Ballot.objects.update(subject=None)
    BallotPaper.objects.update(elector=None)

    assert [found.url for found in data_checks.open_findings("council.unseen_subjects")] == [page(decision)]
    assert "نادر نامزد" in voter.get(link("m1@example.org")).text
    vote("for", "for", "for")
    close(desk, decision)
    assert (state_of(decision), data_checks.open_findings("council.unseen_subjects")) == ("adopted", [])


# The member's own page ---------------------------------------------------------
def test_a_member_finds_the_ballot_on_their_own_page_and_votes_there(voter, seats, decision):
    first, second, _third = (reverse("council:desk_vote", args=[paper.pk]) for paper in BallotPaper.objects.all())
    voter.force_login(seats[0].user)

    def on_dashboard():
        return [item.count for item in waiting.items_for(seats[0].user) if item.url.endswith("#h-ballots")]

    shown = voter.get("/council/desk/").text
    assert ("نادر نامزد" in shown, first in shown, second in shown, on_dashboard()) == (True, True, False, [1])
    assert voter.post(second, {"choice": "against"}).status_code == 404
    assert voter.post(first, {"choice": "for"}).status_code == 302
    assert (choices(), on_dashboard()) == (["for", "", ""], [])


def test_a_vote_from_a_page_that_was_left_open_is_told_that_the_ballot_is_over(voter, seats, decision, noon):
    noon.shift(dt.timedelta(days=8))
    voter.force_login(seats[0].user)

    late = voter.post(reverse("council:desk_vote", args=[BallotPaper.objects.first().pk]), {"choice": "for"})

    assert "مهلت رأی‌گیری به پایان رسیده است." in late.text
    assert choices() == ["", "", ""]


# People come and go ------------------------------------------------------------
def test_after_the_seat_ends_the_link_does_not_open_and_the_vote_stands(desk, voter, seats, decision, noon, staff):
    vote("for", "for")
    end(seats[0], NOON.date())
    end(seats[2], NOON.date())
    assert voter.get(link("m1@example.org")).status_code == 200  # the last day counts
    noon.shift(dt.timedelta(days=1))
    desk.force_login(staff)

    refused = voter.post(link("m1@example.org"), {"choice": "against"})
    paper = BallotPaper.objects.first()
    desk.post(reverse("admin:council_decision_ballot_record", args=[decision.pk, paper.pk]), {"choice": "against"})
    close(desk, decision)  # nobody who can still vote is awaited

    decision.refresh_from_db()
    assert (refused.status_code, "نادر نامزد" in refused.text, choices()) == (403, False, ["for", "for", ""])
    assert (decision.votes_for, decision.snapshot["voting"], decision.adopted_on) == (2, 3, dt.date(2024, 6, 2))


def test_after_the_account_closes_the_link_does_not_open_but_staff_record_the_vote(desk, voter, seats, decision):
    Seat.objects.filter(pk=seats[0].pk).update(email="m1@example.org")
    User.objects.filter(pk=seats[0].user_id).update(is_active=False)
    paper = BallotPaper.objects.first()

    assert voter.post(link("m1@example.org"), {"choice": "against"}).status_code == 403
    desk.post(reverse("admin:council_decision_ballot_record", args=[decision.pk, paper.pk]), {"choice": "for"})
    assert choices() == ["for", "", ""]


def test_who_comes_after_the_ballot_was_sent_has_no_vote(voter, seats, decision, council_member):
    Seat.objects.filter(pk=seats[0].pk).update(user=council_member, person="جانشین")
    voter.force_login(council_member)
    own = reverse("council:desk_vote", args=[BallotPaper.objects.first().pk])

    assert own not in voter.get("/council/desk/").text
    assert voter.post(own, {"choice": "for"}).status_code == 404
    assert voter.post(link("m1@example.org"), {"choice": "for"}).status_code == 403


def test_the_result_names_the_members_as_they_were_when_it_was_sent(desk, seats, decision):
    vote("for", "for", "for")
    Seat.objects.filter(pk=seats[0].pk).update(person="نام دیگر", role="deputy")

    close(desk, decision)

    first = Decision.objects.get().snapshot["electors"][0]
    assert (first["person"], first["roles"]) == ("زهرا کریمی", ["actor"])


def test_staff_are_told_of_a_backdated_change_before_they_record_the_result(desk, seats, decision):
    vote("for", "for", "for")
    end(seats[0], YESTERDAY)
    build.seat("مینا جامانده", "actor")

    shown = close(desk, decision)  # from the page as it was before the change
    assert state_of(decision) == "proposed"
    warnings = shown.context["backdated"].warnings
    assert ["زهرا کریمی" in warnings[0], "مینا جامانده" in warnings[1], warnings[0] in shown.text] == [True] * 3

    close(desk, decision, seen=shown.context["backdated"].key)
    assert (state_of(decision), Decision.objects.get().votes_for) == ("adopted", 3)


def test_a_queued_ballot_is_not_sent_to_who_has_left(seats, decision):
    end(seats[0], YESTERDAY)

    deliver_due()

    assert sorted(sent.to[0] for sent in mail.outbox) == ADDRESSES[1:]


def test_a_link_of_the_previous_release_asks_who_is_there_first(voter, seats, decision):
    token = signing.Signer(salt="council.ballots", sep=".").sign(str(BallotPaper.objects.first().pk))
    old = f"/council/ballots/{token}/"

    assert "نادر نامزد" not in voter.get(old).text
    assert "نادر نامزد" in confirm_by_code(voter, old, "m1@example.org").text
    voter.post(old, {"choice": "for"})
    end(seats[0], YESTERDAY)
    assert (voter.post(old, {"choice": "against"}).status_code, choices()) == (403, ["for", "", ""])


# Resend, extend, withdraw ------------------------------------------------------
def test_it_is_resent_to_the_present_address_of_those_who_have_not_voted(desk, voter, seats, decision):
    vote("for")
    first_link = link("m2@example.org")
    deliver_due()
    mail.outbox.clear()
    User.objects.filter(pk=seats[1].user_id).update(email="new@example.org")
    User.objects.filter(pk=seats[2].user_id).update(is_active=False)

    answer = desk.post(page(decision), {"step": "resend"}, follow=True)
    assert voter.get(link("new@example.org")).status_code == 200
    deliver_due()

    assert [sent.to for sent in mail.outbox] == [["new@example.org"]]
    assert "سارا امینی" in shown_messages(answer)[-1]
    assert voter.get(first_link).status_code == 403


def test_an_extension_reopens_the_links_and_tells_the_voters_once(desk, voter, decision, noon, staff):
    vote("for")
    first_link = link("m2@example.org")
    noon.shift(dt.timedelta(days=8))
    desk.force_login(staff)

    days = ["1403/03/19", "1404/01/05", "1403/03/25", "1403/03/25"]
    answers = [desk.post(page(decision), {"step": "extend", "last_day": day}).status_code for day in days]
    deliver_due()

    assert answers == [422, 422, 302, 422]
    assert [(sent.to[0], "۲۵ خرداد" in sent.subject) for sent in mail.outbox] == [(to, True) for to in ADDRESSES]
    assert ["همچنان معتبر است" in sent.body for sent in mail.outbox] == [True, False, False]
    assert voter.post(first_link, {"choice": "for"}).status_code == 302


def test_a_withdrawal_is_told_to_the_voters_and_leads_to_a_new_ballot(desk, voter, decision):
    vote("for")
    first_link = link("m1@example.org")
    deliver_due()
    mail.outbox.clear()

    assert desk.post(page(decision), {"step": "withdraw", "why": " "}).status_code == 422
    for _twice in range(2):
        desk.post(page(decision), {"step": "withdraw", "why": "نام نادرست بود"})
    deliver_due()
    assert sorted((sent.to[0], "نام نادرست بود" in sent.body) for sent in mail.outbox) == [
        (to, True) for to in ADDRESSES
    ]
    assert "این رأی‌گیری لغو شد" in voter.post(first_link, {"choice": "against"}).text

    assert 'value="again"' in desk.get(page(decision)).text
    [target] = {desk.post(page(decision), {"step": "again"}).url for _twice in range(2)}
    new = Decision.objects.get(state="proposed")
    assert (target, new.text, SeatElection.objects.get().decision) == (page(new), decision.text, new)
    send(desk, new)
    vote("for", "for", "for")
    close(desk, new)
    assert Seat.objects.get(person="نادر نامزد").elected_by == new


def test_a_ballot_that_is_withdrawn_before_it_left_reaches_nobody(desk, decision):
    desk.post(page(decision), {"step": "withdraw", "why": "اشتباه"})

    deliver_due()

    assert (mail.outbox, set(Message.objects.values_list("state", flat=True))) == ([], {"dropped"})


def test_the_new_ballot_is_as_confidential_as_the_withdrawn_one(desk, decision):
    Decision.objects.update(confidential_until=dt.date(2099, 1, 1))
    deliver_due()
    desk.post(page(decision), {"step": "withdraw", "why": "مبلغ نادرست بود"})
    desk.post(page(decision), {"step": "again"})

    assert "مبلغ نادرست بود" not in newest("m1@example.org").body
    assert Decision.objects.get(state="proposed").confidential_until == dt.date(2099, 1, 1)


def test_a_proposal_prepared_last_year_is_sent_in_this_one(seats, noon):
    decision = proposal()
    build.year(1404)
    noon.move_to(dt.datetime(2025, 4, 10, 8, tzinfo=dt.UTC))

    services.send_ballot(decision=decision, last_day=dt.date(2025, 4, 20), by=None)
    vote("for", "for", "for")

    assert services.close_ballot(decision=decision, by=None).number == "1404/00-01"


def test_a_ballot_among_sample_members_goes_with_the_sample(desk, decision):
    desk.post(page(decision), {"step": "resend"})
    for model in (Seat, Decision, MailRule):
        model.objects.update(is_sample=True)
    Meeting.rows.update(is_sample=True)

    remove_council()

    assert (Ballot.objects.count(), Message.objects.count()) == (0, 0)


@pytest.mark.parametrize("days_short", [0, 1])
def test_late_entry_goes_by_the_deadline(desk, decision, seats, noon, days_short):
    end(seats[0], Ballot.objects.get().last_day - dt.timedelta(days=days_short))
    noon.move_to(Ballot.objects.get().last_day + dt.timedelta(days=3))
    paper = BallotPaper.objects.get(seat=seats[0])
    url = reverse("admin:council_decision_ballot_record", args=[decision.pk, paper.pk])
    desk.force_login(Ballot.objects.get().sent_by)

    response = desk.post(url, {"choice": "for"}, follow=True)

    assert (url in response.text) == (not days_short)
    assert BallotPaper.objects.get(pk=paper.pk).choice == ("" if days_short else "for")
