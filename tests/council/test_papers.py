"""The desk's page of a meeting's papers: who was invited, calling again, corrections."""

import datetime as dt

import pytest

from council import services
from council.models import Correction, Invitation, Meeting
from persian.jalali import today
from post.models import Message
from post.outcome import Outcome
from tests.council.build_minutes import rich_meeting
from tests.support import build
from tests.support.responses import compact_html, shown_messages

pytestmark = pytest.mark.django_db


@pytest.fixture
def called():
    build.seat("زهرا کریمی", "chair", email="zahra@example.org", institution=build.institution(name="شرکت میزبان"))
    build.seat("بی‌نشانی")
    meeting = build.meeting(
        1, state="draft", held_on=today() + dt.timedelta(days=3), starts_at=dt.time(10), place="استانداری"
    )
    build.agenda_item(meeting)
    return services.move_meeting(meeting=meeting, state="called", by=None)


def at(meeting, name="papers"):
    return f"/admin/council/meeting/{meeting.pk}/{name}/"


def test_the_page_says_who_was_invited_and_how(desk, called):
    page = compact_html(desk.get(at(called)))

    for words in [
        "زهرا کریمی",
        "شرکت میزبان",
        "دعوت ۱،",
        "ایمیل: در انتظار",
        "بدون اطلاعات تماس؛ دعوت‌نامه چاپی ارسال کنید",
    ]:
        assert words in page, words
    assert "تغییرات پس از آخرین دعوت‌نامه" not in page


def test_a_changed_place_is_pointed_out_and_sent_again_once(desk, called):
    called.place = "فرمانداری"
    called.save()

    page = compact_html(desk.get(at(called)))
    first = desk.post(at(called, "call-again"), {"round": "1"}, follow=True)
    twice = desk.post(at(called, "call-again"), {"round": "1"}, follow=True)

    assert "تغییرات پس از آخرین دعوت‌نامه: مکان. دعوت‌نامه را دوباره ارسال کنید." in page
    outcome = Outcome(queued=1, unreachable=("بی‌نشانی",))
    assert shown_messages(first) == [outcome.queued_text, outcome.unreachable_text]
    assert shown_messages(twice) == ["ارسال مجدد دعوت‌نامه قبلاً انجام شده است."]
    assert list(Invitation.objects.values_list("round", flat=True)) == [1, 1, 2, 2]
    assert "فرمانداری" in Message.objects.order_by("-pk").first().body
    assert "تغییرات پس از آخرین دعوت‌نامه" not in compact_html(first)


@pytest.mark.parametrize("change", [{"starts_at": None}, {"place": ""}, {"held_on": dt.date(2024, 9, 21)}])
def test_an_invitation_that_cannot_be_resent_shows_the_reason_instead_of_the_button(desk, called, change):
    assert at(called, "call-again") in desk.get(at(called)).text
    Meeting.objects.update(**change)

    page = compact_html(desk.get(at(called)))

    assert at(called, "call-again") not in page
    assert shown_messages(desk.post(at(called, "call-again"), {"round": "1"}, follow=True))[0] in page


def test_a_refused_call_is_a_message(desk, called):
    Meeting.objects.update(place="")

    assert shown_messages(desk.post(at(called, "call-again"), {"round": "1"}, follow=True)) == [
        "مکان جلسه را برای درج در دعوت‌نامه وارد کنید."
    ]
    assert Invitation.objects.count() == 2


def test_a_correction_stands_dated_on_the_page_the_desk_and_in_the_list(desk, facilitator):
    meeting = rich_meeting()

    assert "ثبت اصلاحیه صورت‌جلسه نهایی" in desk.get(at(meeting, "correct")).text
    response = desk.post(at(meeting, "correct"), {"text": "به جای ۴۵٫۳ باید ۴۵٫۶ باشد."}, follow=True)

    assert shown_messages(response) == ["اصلاحیه با تاریخ امروز به صورت‌جلسه اضافه شد."]
    assert list(Correction.objects.values_list("text", "by")) == [("به جای ۴۵٫۳ باید ۴۵٫۶ باشد.", facilitator.pk)]
    desk.logout()
    page = compact_html(desk.get("/council/meetings/1403-02/"))
    assert "اصلاحیه‌های پس از نهایی شدن" in page
    assert "به جای ۴۵٫۳ باید ۴۵٫۶ باشد." in page
    assert "میانگین پیشرفت ۴۵٫۳ درصد است." in page
    assert meeting.minutes.sha256 in page.replace("<wbr>", "")


@pytest.mark.parametrize("text", ["", "  \u202e ", "\0", "ن" * 4001])
def test_a_correction_without_words_or_with_too_many_is_refused_at_the_field(desk, text):
    meeting = rich_meeting()

    response = desk.post(at(meeting, "correct"), {"text": text})

    assert (response.status_code, list(response.context["form"].errors)) == (422, ["text"])
    assert Correction.objects.count() == 0


def test_before_confirmation_there_is_nothing_to_correct(desk):
    meeting = rich_meeting(state="held")

    response = desk.post(at(meeting, "correct"), {"text": "نادرست"})

    assert [text for text, _url in response.context["refusals"]] == [
        "صورت‌جلسه هنوز نهایی نشده است. آن را در ویرایشگر اصلاح کنید."
    ]
    assert Correction.objects.count() == 0


def test_a_member_reads_the_papers_and_changes_nothing(client, council_member, called):
    client.force_login(council_member)

    page = client.get(at(called))

    assert page.status_code == 200
    assert "<form" not in page.text.split('id="content-main"')[1].split("</main>")[0]
    assert client.post(at(called, "call-again"), {"round": "1"}).status_code == 403
    assert client.post(at(called, "correct"), {"text": "نادرست"}).status_code == 403
    assert Invitation.objects.count() == 2


@pytest.mark.parametrize("rows", [1, 3])
def test_the_page_asks_the_same_however_many_are_invited(desk, django_assert_num_queries, rows):
    for _row in range(rows):
        build.seat(email="a@example.org", institution=build.institution())
    meeting = build.meeting(1, state="draft", held_on=today(), starts_at=dt.time(10), place="استانداری")
    build.agenda_item(meeting)
    services.move_meeting(meeting=meeting, state="called", by=None)
    with django_assert_num_queries(14):
        desk.get(at(meeting))
