"""Between meetings members are asked by mail, under a rule of its own; what they decide is a decision like others."""

import datetime as dt

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.urls import reverse

from council import services
from council.domain.signing import token_of
from council.models import Ballot, BallotPaper, Decision, MailRule, Meeting, Seat, SeatElection
from post.models import Message
from tests.support import build
from tests.support.responses import shown_messages

pytestmark = pytest.mark.django_db
NOON = dt.datetime(2024, 6, 1, 8, 30, tzinfo=dt.UTC)  # 12 Khordad 1403
LAST = dt.date(2024, 6, 8)
LATER = NOON + dt.timedelta(days=8)


@pytest.fixture(autouse=True)
def noon():
    with time_machine.travel(NOON, tick=False) as now:
        yield now


def members(count=4):
    """The chair and others with a vote; the last has no address."""
    build.year()
    seats = [
        build.seat(f"عضو {place}", "chair" if place == 1 else "actor", email=f"m{place}@example.org" * (place < count))
        for place in range(1, count + 1)
    ]
    build.seat("ناظر بی‌رأی", Seat.Role.OBSERVER, is_voting=False, email="observer@example.org")
    return seats


def rule(majority=(1, 2), answers=(1, 2), of="all", **fields):
    values = dict(zip(("majority_numerator", "majority_denominator"), majority, strict=True))
    values |= dict(zip(("answers_numerator", "answers_denominator"), answers, strict=True))
    return MailRule.objects.create(**{"valid_from": dt.date(2022, 3, 21), "majority_of": of} | values | fields)


def sent(by=None, **fields):
    decision = services.propose_by_mail(title="اتاق کارگاه", text="اتاق کارگاه اجاره شود.")
    Decision.objects.filter(pk=decision.pk).update(**fields)
    services.send_ballot(decision=decision, last_day=LAST, by=by)
    return decision


def answer(*choices):
    """The members answer in turn; an empty one does not."""
    for paper, choice in zip(BallotPaper.objects.order_by("pk"), choices, strict=False):
        if choice:
            services.answer_ballot(paper=paper, choice=choice)


def close(decision):
    decision = services.close_ballot(decision=decision, by=None)
    return decision.state


def refused(act):
    with pytest.raises(ValidationError) as found:
        act()
    return found.value.messages


# The whole way -----------------------------------------------------------------
def test_a_proposal_goes_to_the_members_is_answered_by_links_and_becomes_a_public_decision(client, facilitator):
    members()
    rule()
    client.force_login(facilitator)
    desk = reverse("admin:council_decision_by_mail")
    assert desk in client.get(reverse("admin:council_decision_changelist")).text
    page = client.post(desk, {"title": "اتاق کارگاه", "text": "اتاق کارگاه اجاره شود."}, follow=True)
    decision = page.context["decision"]
    ballot = reverse("admin:council_decision_ballot", args=[decision.pk])
    client.post(ballot, {"last_day": "1403/03/19"})

    letters = Message.objects.filter(key__startswith="ballot/").order_by("pk")
    assert [letter.to for letter in letters] == ["m1@example.org", "m2@example.org", "m3@example.org"]
    papers = list(BallotPaper.objects.order_by("pk"))
    links = [reverse("council:ballot_answer", args=[token_of(paper)]) for paper in papers]
    assert links[0] in letters[0].body
    assert "اتاق کارگاه اجاره شود." in letters[0].body

    client.logout()
    for link, choice in zip(links, ["for", "against", "for"], strict=False):
        assert "اتاق کارگاه اجاره شود." in client.get(link).text
        assert client.post(link, {"choice": choice}).status_code == 302
    client.force_login(facilitator)
    record = reverse("admin:council_decision_ballot_record", args=[decision.pk, papers[3].pk])
    client.post(record, {"choice": "for"})
    answered = client.post(reverse("admin:council_decision_ballot_close", args=[decision.pk]), follow=True)

    decision.refresh_from_db()
    assert shown_messages(answered)[-1] == "مصوبه \u2066۱۴۰۳/۰۰-۰۱\u2069 ثبت شد."
    assert (decision.number, decision.adopted_on, decision.votes_for) == ("1403/00-01", NOON.date(), 3)
    assert papers[3].recorded_by is None
    assert BallotPaper.objects.get(pk=papers[3].pk).recorded_by == facilitator
    client.logout()
    own = client.get("/council/decisions/1403-00-01/").text
    assert all(words in own for words in ("اتاق کارگاه اجاره شود.", "عضو 2", "مخالف", "/council/meetings/1403-00/"))
    assert "/council/decisions/1403-00-01/" in client.get("/council/meetings/1403-00/").text
    assert "/council/decisions/1403-00-01/" in client.get("/council/decisions/?kind=by_mail").text
    assert "/council/decisions/1403-00-01/" in client.get("/council/decisions/?kind=resolution").text
    assert "1403-00" not in client.get("/council/meetings/").text


def test_it_is_adopted_through_the_same_effects():
    members()
    rule()
    decision = services.propose_by_mail(title="عضو تازه", text="عضو تازه برگزیده شود.")
    SeatElection.objects.create(decision=decision, person="نادر تازه", role="actor")
    services.send_ballot(decision=decision, last_day=LAST, by=None)
    answer("for", "for", "for", "for")

    assert close(decision) == "adopted"

    assert Seat.objects.get(person="نادر تازه").valid_from == NOON.date()


# The rule ----------------------------------------------------------------------
@pytest.mark.parametrize(
    ("fields", "choices", "state"),
    [
        ({}, ["for", "for", "for", ""], "adopted"),
        ({}, ["for", "for", "", ""], "rejected"),  # half of all is not more than half
        ({"of": "cast"}, ["for", "for", "against", "abstain"], "adopted"),
        ({"of": "cast"}, ["for", "", "", ""], "rejected"),  # one of four answered, two are needed
        ({"of": "cast"}, ["for", "against", "abstain", "abstain"], "rejected"),
        ({"majority": (1, 1)}, ["for", "for", "for", "for"], "adopted"),
        ({"majority": (1, 1)}, ["for", "for", "for", "abstain"], "rejected"),
        ({"majority": (1, 1), "of": "cast"}, ["for", "for", "for", "abstain"], "adopted"),
        ({"of": "cast", "answers": (1, 1)}, ["for", "for", "for", ""], "rejected"),
    ],
)
def test_the_rule_says_how_many_of_whom_must_agree(noon, fields, choices, state):
    members()
    rule(**fields)
    decision = sent()
    answer(*choices)
    noon.move_to(LATER)

    assert close(decision) == state


def test_the_rule_of_the_day_on_which_it_was_sent_holds(noon):
    members()
    rule()
    rule(majority=(1, 1), valid_from=NOON.date() + dt.timedelta(days=2))
    decision = sent()
    answer("for", "for", "for", "against")
    noon.move_to(LATER)

    assert close(decision) == "adopted"


def test_without_a_rule_nothing_is_sent():
    members()

    assert refused(sent) == ["قواعد معتبری برای رأی‌گیری مکاتبه‌ای وجود ندارد. ابتدا آن را ثبت کنید."]
    assert (Ballot.objects.count(), Message.objects.count()) == (0, 0)


def test_a_rule_under_which_members_were_asked_is_read_only(client, staff):
    members()
    found = rule()
    client.force_login(staff)
    address = reverse("admin:council_mailrule_change", args=[found.pk])

    assert 'name="majority_of"' in client.get(address).text
    sent()
    assert 'name="majority_of"' not in client.get(address).text


# Time --------------------------------------------------------------------------
def test_the_result_waits_for_everybody_or_the_last_day(noon):
    members()
    rule()
    decision = sent()
    answer("for", "for", "for")

    assert refused(lambda: close(decision)) == [
        "هنوز ۱ پاسخ دریافت نشده است. نتیجه پس از پایان مهلت (۱۹ خرداد ۱۴۰۳) قابل ثبت است."
    ]
    noon.move_to(LATER)
    close(decision)

    assert Decision.objects.get(number="1403/00-01").adopted_on == LAST


def test_a_vote_may_be_changed_until_the_last_day_is_over(client, noon):
    members()
    rule()
    sent()
    paper = BallotPaper.objects.first()
    link = reverse("council:ballot_answer", args=[token_of(paper)])
    client.post(link, {"choice": "for"})
    client.post(link, {"choice": "against"})
    noon.move_to(LATER)

    late = client.post(link, {"choice": "for"})

    assert (late.status_code, BallotPaper.objects.first().choice) == (422, "against")
    assert "مهلت رأی‌گیری به پایان رسیده است." in late.text


def test_a_last_day_in_the_next_year_or_in_the_past_is_refused():
    members()
    rule()
    decision = services.propose_by_mail(title="بند", text="متن")

    for day in (dt.date(2025, 3, 21), NOON.date(), dt.date(2024, 5, 1)):
        assert refused(lambda day=day: services.send_ballot(decision=decision, last_day=day, by=None))
    assert Ballot.objects.count() == 0


# Guards ------------------------------------------------------------------------
def test_nobody_makes_a_link_up(client):
    members()
    rule()
    sent()
    first, second = BallotPaper.objects.order_by("pk")[:2]
    forged = f"{second.pk}.{token_of(first).partition('.')[2]}"

    for token in (forged, str(first.pk), "x", "۱"):
        assert client.get(reverse("council:ballot_answer", args=[token])).status_code == 404


def test_what_members_are_deciding_on_stays_as_it_was_sent(client, facilitator):
    members()
    rule()
    decision = sent()
    election = SeatElection(decision=decision, person="نادر", role="actor")
    asked = ["این مورد در حال رأی‌گیری مکاتبه‌ای است و قابل تغییر نیست."]

    assert refused(lambda: services.propose_election(election=election, by=facilitator)) == asked
    client.force_login(facilitator)
    assert 'name="text"' not in client.get(reverse("admin:council_decision_ballot", args=[decision.pk])).text
    services.settle_decision(decision=decision, state="withdrawn", by=facilitator, why="پرسش نادرست بود")
    assert refused(lambda: answer("for")) == ["نتیجه ثبت شده و رأی‌گیری پایان یافته است."]


def test_no_meeting_decides_on_it_and_no_ballot_on_what_a_meeting_has():
    members()
    rule()
    build.rule()
    decision = services.propose_by_mail(title="بند", text="متن")
    own = build.decision(build.agenda_item(build.meeting()), by_consensus=True)

    for act in (
        lambda: services.adopt_decision(decision=decision, by=None),
        lambda: services.settle_decision(decision=decision, state="rejected", by=None),
        lambda: services.send_ballot(decision=own, last_day=LAST, by=None),
    ):
        assert refused(act)
    assert set(Decision.objects.values_list("state", flat=True)) == {"proposed"}


def test_it_is_taken_back_until_a_later_meeting_is_published(facilitator):
    members()
    rule()
    decision = sent()
    answer("for", "for", "for", "for")
    decision = services.close_ballot(decision=decision, by=facilitator)
    later = build.meeting(held_on=NOON.date(), state="published")

    assert refused(lambda: services.revoke_decision(decision=decision, by=facilitator, why="اشتباه"))
    Meeting.objects.filter(pk=later.pk).update(state="held")
    services.revoke_decision(decision=decision, by=facilitator, why="اشتباه")

    assert Decision.objects.adopted().count() == 0


def test_the_row_between_the_meetings_is_none_of_them(client, facilitator):
    members()
    services.propose_by_mail(title="بند", text="متن")
    between = Meeting.rows.get()
    client.force_login(facilitator)

    assert (Meeting.objects.count(), build.year().meetings.count(), between.key) == (0, 0, "1403-00")
    board = client.get(reverse("admin:council_meeting_board", args=[between.pk]))
    assert board.url == reverse("admin:council_decision_by_mail")
    client.logout()
    assert client.get("/council/meetings/1403-00/").status_code == 404  # nothing is decided yet
    assert services.add_meeting(held_on=NOON.date()).number == 1


def test_a_rejected_proposal_stands_on_the_page_of_its_year_without_a_number(client):
    members()
    rule()
    decision = sent()
    answer("against", "against", "against", "for")
    close(decision)

    page = client.get("/council/meetings/1403-00/").text

    assert "اتاق کارگاه اجاره شود." in page
    assert "۱ موافق، ۳ مخالف، ۰ ممتنع" in " ".join(page.split())


def test_the_words_of_a_confidential_one_go_by_the_link_only(client):
    members()
    rule()
    decision = sent(confidential_until=dt.date(2099, 1, 1))
    letter = Message.objects.filter(key__startswith="ballot/").first()
    link = reverse("council:ballot_answer", args=[token_of(BallotPaper.objects.first())])

    assert "اجاره شود" not in letter.body
    assert "اجاره شود" in client.get(link).text
    answer("for", "for", "for", "for")
    close(decision)
    for address in ("/council/decisions/1403-00-01/", "/council/meetings/1403-00/", "/council/decisions/"):
        assert "اجاره شود" not in client.get(address).text
