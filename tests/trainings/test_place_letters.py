"""Who has a place, or is offered one, reads all that is needed to be there."""

import datetime as dt

import pytest
import time_machine
from icalendar import Calendar

from post.models import Message
from tests.support import build
from tests.trainings import build_trainings as make
from trainings.services.courses import cancel_and_tell, close_course, start_course
from trainings.services.places import accept_offer, enrol, settle_courses, withdraw

pytestmark = pytest.mark.django_db
MONDAY = dt.datetime(2026, 9, 21, 6, 30, tzinfo=dt.UTC)


@pytest.fixture(autouse=True)
def clock():
    with time_machine.travel(MONDAY, tick=False) as traveller:
        build.cluster()
        yield traveller


def course(**fields):
    facts = {"fee": 5_000_000, "payment": "کارت ۶۰۳۷ تا دوم مهر", "place": "سالن ۱", "city": "اهواز"}
    return make.course(title="شبکه", title_en="Networks", days=(7, 8), **facts | fields)


def letters(enrolment):
    return list(Message.objects.filter(key__startswith=f"enrolment/{enrolment.pk}/").order_by("pk"))


def test_weekday_hours_place_fee_and_payment_stand_in_the_letter(clock):
    made = course()
    persian = enrol(course=made, learner=make.learner(), door="public")
    english = enrol(course=made, learner=make.learner(language="en"), door="public")

    [letter], [other] = letters(persian), letters(english)

    for line in (
        "دوشنبه ۶ مهر ۱۴۰۵، ۰۹:۰۰ تا ۱۳:۰۰", "سه‌شنبه ۷ مهر ۱۴۰۵، ۰۹:۰۰ تا ۱۳:۰۰", "مکان: سالن ۱، اهواز",
        "هزینه: ۵٬۰۰۰٬۰۰۰ ریال", "پرداخت: کارت ۶۰۳۷ تا دوم مهر",
    ):  # fmt: skip
        assert line in letter.body.split("\n")
    assert "Monday 28 September 2026, 09:00 to 13:00" in other.body.split("\n")
    entry = Calendar.from_ical(letter.attachment).events[0]
    assert (entry["DTEND"].dt - entry["DTSTART"].dt, str(entry["LOCATION"])) == (dt.timedelta(hours=4), "سالن ۱")
    assert "هزینه: ۵٬۰۰۰٬۰۰۰ ریال" in str(entry["DESCRIPTION"])


def test_a_class_without_a_room_says_its_address_to_who_has_a_place_and_to_nobody_else(client):
    made = course(place="", city="", fee=0, payment="", online_link="https://class.example/room", seats=1)
    first = enrol(course=made, learner=make.learner(), door="public")
    second = enrol(course=made, learner=make.learner(), door="public")

    [letter], [waiting] = letters(first), letters(second)

    assert "https://class.example/room" in letter.body
    assert "رایگان" in letter.body
    assert str(Calendar.from_ical(letter.attachment).events[0]["LOCATION"]) == "https://class.example/room"
    assert "class.example" not in waiting.body + waiting.attachment
    assert "class.example" not in client.get(f"/trainings/{made.slug}/course.ics").text
    withdraw(enrolment=first)
    offered = letters(second)[-1]
    assert "آنلاین؛ لینک کلاس برای ثبت‌نام‌شدگان" in offered.body
    assert "class.example" not in offered.body + offered.attachment
    accept_offer(enrolment=second)
    assert "https://class.example/room" in letters(second)[-1].body


def test_an_sms_names_the_first_session_and_the_place():
    made = course()
    [letter] = letters(enrol(course=made, learner=make.learner(mobile="+989161112233"), door="public"))

    assert "دوشنبه ۶ مهر ۱۴۰۵، ۰۹:۰۰ تا ۱۳:۰۰. مکان: سالن ۱، اهواز." in letter.body
    assert "سه‌شنبه" not in letter.body


def test_a_cancelled_course_leaves_the_calendar():
    made = course()
    row = enrol(course=made, learner=make.learner(), door="public")

    cancel_and_tell(course=made, by=build.user(), why="استاد بیمار است")

    events = Calendar.from_ical(letters(row)[-1].attachment).events
    assert {str(event["STATUS"]) for event in events} == {"CANCELLED"}


def test_each_end_of_a_wait_has_its_own_word(clock):
    """Nobody reads of a next person who is not there, nor of an offer that was never made."""
    made = course(seats=1)
    first, left, offered, never = (enrol(course=made, learner=make.learner(), door="public") for _each in range(4))
    withdraw(enrolment=left)
    assert letters(left)[-1].subject == "شما دیگر در فهرست انتظار نیستید: شبکه"
    withdraw(enrolment=first)
    assert letters(first)[-1].subject.startswith("ثبت‌نام شما لغو شد")
    made.refresh_from_db()
    clock.move_to(dt.datetime.combine(made.starts_on, dt.time(8), dt.UTC))

    start_course(course=made)

    assert "دوره شروع شده است و دیگر پیشنهاد ثبت‌نام ارسال نمی‌شود." in letters(offered)[-1].body
    assert letters(never)[-1].subject == "دوره شروع شد و نوبت به شما نرسید: شبکه"
    clock.shift(dt.timedelta(days=2))
    settle_courses()
    close_course(course=made, by=build.user())
    offered.refresh_from_db()
    never.refresh_from_db()
    assert (str(offered.get_state_display()), str(never.get_state_display())) == (
        "پایان مهلت تأیید", "ظرفیت خالی نشد",
    )  # fmt: skip
