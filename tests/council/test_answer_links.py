"""An invitation is answered by its links, without signing in: at one press, for one member, until it begins."""

import copy
import datetime as dt
import re

import pytest
import time_machine
from django.core import signing

from accounts.models import User
from council import services
from council.models import Invitation, Meeting
from filing.models import StateChange
from persian.jalali import today
from post.models import Message
from post.redaction import hide_links
from tests.support import build

pytestmark = pytest.mark.django_db
LINK = re.compile(r"https://portal\.example(/council/answer/\S+/)")


@pytest.fixture(scope="module")
def called(shared):
    """Called for the day after tomorrow, at ten; Zahra and Ali are invited by mail, Sara by SMS."""
    build.seat("زهرا کریمی", email="zahra@example.org")
    build.seat("علی رضایی", email="ali@example.org")
    build.seat("سارا امینی", user=build.user(email=None, mobile="09121234567"))
    return call(held_on=today() + dt.timedelta(days=2))


@pytest.fixture
def meeting(called):
    return copy.deepcopy(called)


def call(**fields):
    meeting = build.meeting(state="draft", starts_at=dt.time(10), place="استانداری", **fields)
    item = build.agenda_item(meeting, title="بودجه")
    build.decision(item, text="بودجه تصویب شود.")
    build.decision(item, text="خرید زمین", confidential_until=today())
    return services.move_meeting(meeting=meeting, state="called", by=None)


def links(to):
    """Those of the newest letter: comes, sends an alternate, cannot; of an SMS the one that lets choose."""
    return LINK.findall(Message.objects.filter(to=to).latest("pk").body)


def offered(page):
    """The replies whose button is filled, or whose form is unfolded."""
    filled = re.findall(r'<button class="btn" name="answer" value="(\w+)"', page.text)
    return filled + ["alternate"] * ('class="fold fold--link" open' in page.text)


def answers():
    newest = Invitation.objects.order_by("-round").first().round
    return list(Invitation.objects.filter(round=newest).order_by("pk").values_list("answer", "alternate"))


def test_a_link_shows_the_meeting_with_its_proposals_and_answers_at_one_press(client, meeting):
    comes, sends, cannot = links("zahra@example.org")

    pages = [client.get(link) for link in (comes, sends, cannot)]
    assert answers() == [("", "")] * 3  # mail programs open links by themselves
    assert [offered(page) for page in pages] == [["coming"], ["alternate"], ["apology"]]
    assert "بودجه تصویب شود." in pages[0].text
    assert "خرید زمین" not in pages[0].text
    assert "no-store" in pages[0].headers["Cache-Control"]

    done = client.post(comes, {"answer": "coming"}, follow=True)
    assert [str(text) for text in done.context["messages"]] == ["با تشکر، پاسخ شما ثبت شد."]
    assert answers() == [("coming", ""), ("", ""), ("", "")]
    assert client.post(sends, {"answer": "alternate", "alternate": " "}).status_code == 422
    client.post(sends, {"answer": "alternate", "alternate": "نادر"})
    assert answers()[0] == ("alternate", "نادر")
    line = StateChange.objects.latest("pk")
    assert (line.model, line.old, line.new, line.by) == ("council.invitation", "coming", "alternate", None)


def test_an_sms_has_one_link_that_lets_choose(client, meeting):
    [link] = links("+989121234567")

    assert offered(client.get(link)) == []
    client.post(link, {"answer": "apology"})
    assert answers() == [("", ""), ("", ""), ("apology", "")]


def test_a_link_that_was_changed_or_belongs_to_another_salt_opens_nothing(client, meeting):
    comes, *_others = links("zahra@example.org")
    ali, *_others = links("ali@example.org")
    token, stranger = comes.split("/")[3], ali.split("/")[3]
    mixed = f"{token.partition('.')[0]}.{stranger.partition('.')[2]}"

    for wrong in (mixed, token[:-1], f"{token}x", "x", "coming-1-1-x.x", "²-۱-1-x"):
        response = client.post(f"/council/answer/{wrong}/", {"answer": "coming"})
        assert response.status_code == 404, wrong
    assert answers() == [("", "")] * 3


@pytest.mark.parametrize(
    "change",
    [
        {"person": "نادر نوری", "email": "nader@example.org"},  # somebody else took the seat over
        {"valid_to": today()},
    ],
)
def test_who_left_the_seat_answers_for_nobody(client, meeting, change):
    comes, *_others = links("zahra@example.org")
    seat = meeting.invitations.get(person="زهرا کریمی").seat
    type(seat).objects.filter(pk=seat.pk).update(**change)

    page = client.post(comes, {"answer": "alternate", "alternate": "مینا رستمی"})

    assert (page.status_code, answers()) == (403, [("", "")] * 3)
    assert all(words in page.text for words in ("عضویت گیرنده این دعوت‌نامه پایان یافته", "مینا رستمی", "/login/"))


def test_the_link_of_a_closed_account_answers_for_nobody(client, meeting):
    [link] = links("+989121234567")
    User.objects.filter(mobile="+989121234567").update(is_active=False)

    assert client.post(link, {"answer": "coming"}).status_code == 403
    assert answers() == [("", "")] * 3


def test_a_link_of_the_previous_release_answers_until_its_holder_leaves(client, meeting):
    seat = meeting.invitations.get(person="زهرا کریمی").seat
    mark = signing.Signer(salt="council.answer").signature("zahra@example.org")[:8]
    token = signing.Signer(salt="council.answer", sep=".").sign(f"coming-{meeting.pk}-{seat.pk}-{mark}")

    assert client.post(f"/council/answer/{token}/", {"answer": "coming"}).status_code == 302
    type(seat).objects.filter(pk=seat.pk).update(valid_to=today())
    assert client.post(f"/council/answer/{token}/", {"answer": "apology"}).status_code == 403
    assert answers()[0] == ("coming", "")


def test_links_end_with_the_beginning_of_the_meeting(client, meeting, council_member):
    comes, *_others = links("zahra@example.org")
    begins = dt.datetime.combine(meeting.held_on, dt.time(10), dt.timezone(dt.timedelta(hours=3, minutes=30)))

    with time_machine.travel(begins - dt.timedelta(minutes=1), tick=False):
        assert client.post(comes, {"answer": "coming"}).status_code == 302
    with time_machine.travel(begins, tick=False):
        assert client.post(comes, {"answer": "apology"}).status_code == 410
        assert "مهلت پاسخ به دعوت‌نامه این جلسه تمام شده" in client.get(comes).text
    Meeting.objects.update(state="cancelled")
    assert "لغو شده" in client.get(comes).text
    assert answers()[0] == ("coming", "")


def test_an_older_letter_answers_the_newest_call(client, meeting):
    comes, *_others = links("zahra@example.org")
    services.call_again(meeting=meeting, by=None)

    assert client.post(comes, {"answer": "coming"}).status_code == 302
    assert answers() == [("coming", ""), ("", ""), ("", "")]


def test_staff_who_read_the_letter_cannot_answer_for_the_member(meeting):
    letter = Message.objects.get(to="zahra@example.org")

    assert LINK.findall(hide_links(letter.body)) == ["/council/answer/…/"] * 3


def changes_in(letter):
    """The lines that say what has changed."""
    return [line.removeprefix("- ") for line in letter.body.split("\n") if line.startswith("- ")]


def test_a_second_call_says_what_has_changed_and_keeps_answers_while_the_time_stands(client, meeting):
    comes, *_others = links("zahra@example.org")
    client.post(comes, {"answer": "coming"})
    first = meeting.agenda.get()
    Meeting.objects.filter(pk=meeting.pk).update(place="فرمانداری")
    build.agenda_item(meeting, title="گزارش", kind="report")
    first.decisions.filter(confidential_until=None).update(text="بودجه رد شود.")

    services.call_again(meeting=meeting, by=None)

    letter = Message.objects.filter(to="zahra@example.org").latest("pk")
    assert letter.subject.startswith("تغییر در جلسه ۱")
    assert changes_in(letter) == [
        "مکان (قبلاً: استانداری)",
        "به دستور جلسه اضافه شد: گزارش",
        "بند دستور جلسه تغییر کرد: بودجه",
    ]
    assert "پاسخ فعلی شما: شرکت می‌کنم." in letter.body
    sms = Message.objects.filter(channel="sms").latest("pk")
    assert sms.body.startswith("تغییر مکان، دستور جلسه: جلسه ۱")
    assert answers() == [("coming", ""), ("", ""), ("", "")]


def test_another_day_asks_anew_and_a_repeated_letter_says_that_nothing_changed(client, meeting):
    comes, *_others = links("zahra@example.org")
    client.post(comes, {"answer": "coming"})

    services.call_again(meeting=meeting, by=None)
    same = Message.objects.filter(to="zahra@example.org").latest("pk")
    assert "تغییری در آن داده نشده است" in same.body
    assert same.subject.startswith("دعوت به")
    Meeting.objects.filter(pk=meeting.pk).update(held_on=today() + dt.timedelta(days=9), starts_at=dt.time(11))
    services.call_again(meeting=meeting, by=None)

    moved = Message.objects.filter(to="zahra@example.org").latest("pk")
    assert [line.partition(" (")[0] for line in changes_in(moved)] == ["تاریخ", "ساعت"]
    assert answers() == [("", "")] * 3


def test_a_meeting_that_was_cancelled_and_is_called_after_all_says_so(meeting, staff):
    services.move_meeting(meeting=meeting, state="cancelled", by=staff, why="بیماری")
    services.take_back_step(meeting=meeting, by=staff, why="اشتباه")
    services.move_meeting(meeting=meeting, state="called", by=staff)

    letter = Message.objects.filter(to="zahra@example.org").latest("pk")
    assert changes_in(letter) == ["این جلسه که قبلاً لغو شده بود، برگزار می‌شود."]
