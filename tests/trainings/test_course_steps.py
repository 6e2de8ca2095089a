"""The steps of a course in the admin: each says first what will happen, and does it once."""

import pytest
from django.contrib.auth.models import Permission

from filing.models import IdempotencyKey
from post.models import Message
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings
from tests.trainings.course_forms import page
from trainings.models import Course, Enrolment

pytestmark = pytest.mark.django_db
State, Place = Course.State, Enrolment.State


def test_a_course_without_days_is_not_announced(client, facilitator):
    course = build_trainings.course(state=State.DRAFT, days=())
    client.force_login(facilitator)

    response = client.post(page(course, "act/announce"))

    assert response.status_code == 422
    assert response.context["form"].errors["__all__"] == ["ابتدا جلسات دوره را اضافه کنید."]


def test_cancelling_says_how_many_letters_and_needs_a_reason(client, facilitator):
    course = build_trainings.course()
    build_trainings.enrolment(course)
    build_trainings.enrolment(course, state=Place.WAITING)
    build_trainings.enrolment(course, build_trainings.learner(added_by_firm=firm()))
    build_trainings.enrolment(course, state=Place.WITHDRAWN)
    client.force_login(facilitator)

    shown = client.get(page(course, "act/cancel"))
    refused = client.post(page(course, "act/cancel"), {"why": "  "})
    letters = Message.objects.count()
    done = [client.post(page(course, "act/cancel"), {"why": "مدرس بیمار است"}) for _time in range(2)]

    assert shown.context["forecast"] == {"people": 3, "letters": 2}
    assert (refused.status_code, letters) == (422, 0)
    assert [answer.status_code for answer in done] == [302, 302]
    assert Message.objects.count() == 2
    course.refresh_from_db()
    assert (course.state, course.cancelled_because) == (State.CANCELLED, "مدرس بیمار است")


def firm():
    return build_firms.firm()


def test_a_course_that_was_cut_short_ends_only_with_the_hours_to_certify(client, facilitator):
    course = build_trainings.course(days=(-3, -2), state=State.RUNNING, hours=32)
    course.sessions.update(starts_at="09:00", ends_at="13:00")
    client.force_login(facilitator)

    unanswered = client.post(page(course, "act/end"))
    client.post(page(course, "act/end"), {"hours": unanswered.context["form"]["hours"].initial})

    assert (unanswered.status_code, *Course.objects.values_list("state", "hours").get()) == (422, "closed", 8)


def test_a_course_begins_when_its_day_has_come(client, facilitator):
    course = build_trainings.course(days=(0, 1))
    offer = build_trainings.enrolment(course, state=Place.OFFERED)
    later = build_trainings.course(days=(3,))
    client.force_login(facilitator)

    shown = client.get(page(course, "act/begin"))
    client.post(page(course, "act/begin"))
    refused = client.post(page(later, "act/begin"))

    assert shown.context["forecast"] == {"offers": 1, "waiting": 0, "letters": 1}
    offer.refresh_from_db()
    assert offer.state == Place.LAPSED
    assert (refused.status_code, Course.objects.get(pk=later.pk).state) == (422, State.OPEN)


def test_one_page_makes_one_copy(client, facilitator):
    course = build_trainings.course(title="کارگاه", seats=7)
    client.force_login(facilitator)
    key = client.get(page(course, "act/copy")).context["csrf_token"]

    answers = [client.post(page(course, "act/copy"), {"csrfmiddlewaretoken": str(key)}) for _time in range(2)]

    made = Course.objects.exclude(pk=course.pk).get()
    assert [answer.headers["Location"] for answer in answers] == [page(made)] * 2
    assert (made.title, made.seats, made.state, made.sessions.count()) == ("کارگاه", 7, State.DRAFT, 0)
    assert IdempotencyKey.objects.get().result == str(made.pk)


@pytest.mark.parametrize("act", ["announce", "begin", "end", "cancel", "copy"])
def test_who_only_reads_courses_takes_no_step(client, groups, act, django_user_model):
    course = build_trainings.course(state=State.DRAFT)
    reader = build.user(is_staff=True)
    reader.user_permissions.add(permission("view_course"))
    client.force_login(reader)

    answers = [client.get(page(course, f"act/{act}")), client.post(page(course, f"act/{act}"), {"why": "x"})]

    assert [answer.status_code for answer in answers] == [403, 403]


def permission(codename):
    return Permission.objects.get(codename=codename, content_type__app_label="trainings")
