"""A course gets another day or place: the desk says who knows it otherwise, and one button tells them."""

import datetime as dt

import pytest
from django.utils.translation import gettext
from icalendar import Calendar

from persian.jalali import format_day
from post.models import Message
from tests.support import build
from tests.trainings import build_trainings as make
from tests.trainings.course_forms import day, page, typed
from trainings.models import Enrolment
from trainings.services.places import enrol

pytestmark = pytest.mark.django_db
CLOSES = {"closes_on": format_day(day(5), "numeric")}


@pytest.fixture
def course(client, facilitator):
    build.cluster()
    client.force_login(facilitator)
    return make.course(title="شبکه", title_en="Networks", city="اهواز", place="سالن ۱", days=(7, 8))


def person(course, **fields):
    return enrol(course=course, learner=make.learner(**fields), door="public")


def tell(client, course):
    return client.post(page(course, "desk"), {"act": "tell"}, follow=True)


def changed():
    return list(Message.objects.filter(key__contains="/changed/").order_by("pk"))


def entries(message):
    return {
        str(one["SUMMARY"]) + one["DTSTART"].dt.isoformat(): one
        for one in Calendar.from_ical(message.attachment).events
    }


def test_another_day_is_shown_at_the_desk_and_told_once(client, course):
    people = [person(course), person(course, language="en"), person(course, email=None, mobile="+989161112233")]
    one, two = course.sessions.all()
    assert client.get(page(course, "desk")).context["untold"] == []

    saved = client.post(page(course), typed(course, [(one, day(9)), (two, day(8))], **CLOSES), follow=True)
    latecomer = person(course)
    desk = client.get(page(course, "desk"))
    told, again = tell(client, course), tell(client, course)

    assert page(course, "desk") in saved.text.split("messagelist")[1].split("</ul>")[0]
    [untold] = desk.context["untold"]
    assert untold.people == 3
    [line] = untold.lines
    assert line.startswith("به‌جای ")
    assert format_day(day(7)) in line
    assert format_day(day(9)) in line
    assert line in desk.text
    assert told.context["untold"] == []
    assert [str(text) for text in again.context["messages"]] == [gettext("No new message was queued.")]
    letters = changed()
    assert [letter.to for letter in letters] == [row.learner.address for row in people]
    assert latecomer.learner.address not in {letter.to for letter in letters}
    assert line in letters[0].body
    assert f"Changed from {day(7):%A}" in letters[1].body
    assert format_day(day(9)) in letters[2].body


def test_the_new_calendar_entry_moves_the_old_one_and_takes_out_what_is_dropped(client, course):
    person(course)
    first = Message.objects.get()
    one, two = course.sessions.all()
    data = typed(course, [(one, day(9)), (two, day(8))], **CLOSES) | {"sessions-1-DELETE": "on"}
    client.post(page(course), data)

    tell(client, course)

    before, after = (
        {str(event["UID"]): event for event in Calendar.from_ical(letter.attachment).events}
        for letter in (first, changed()[0])
    )
    assert set(before) == set(after)
    found = {event["DTSTART"].dt.date(): str(event["STATUS"]) for event in after.values()}
    assert found == {day(9): "CONFIRMED", day(8): "CANCELLED"}
    assert all(after[uid]["SEQUENCE"] > before[uid]["SEQUENCE"] for uid in before)


def test_another_place_is_told_and_other_words_are_not(client, course):
    person(course)
    rows = [(row, row.day) for row in course.sessions.all()]
    client.post(page(course), typed(course, rows, teacher="مدرس تازه", **CLOSES))
    assert client.get(page(course, "desk")).context["untold"] == []

    course.refresh_from_db()
    client.post(page(course), typed(course, rows, place="سالن ۲", **CLOSES))

    [untold] = client.get(page(course, "desk")).context["untold"]
    assert untold.lines == ["مکان: سالن ۲، اهواز"]


def test_a_slip_that_is_mended_concerns_only_who_came_in_between(client, course):
    early = person(course)
    one, two = course.sessions.all()
    client.post(page(course), typed(course, [(one, day(6)), (two, day(8))], **CLOSES))
    between = person(course)
    course.refresh_from_db()
    client.post(page(course), typed(course, [(one, day(7)), (two, day(8))], **CLOSES))

    tell(client, course)

    assert [letter.to for letter in changed()] == [between.learner.address]
    assert early.learner.address != between.learner.address


def test_a_session_that_is_over_is_nothing_to_tell(client, course):
    row = person(course)
    course.sessions.filter(day=day(7)).update(day=day(-1), starts_at=dt.time(8))
    terms = Enrolment.objects.get(pk=row.pk).told
    terms.facts["sessions"][str(course.sessions.first().pk)][0] = day(-1).isoformat()
    terms.save()

    assert client.get(page(course, "desk")).context["untold"] == []
