"""After a course's last day, only the office says who took it."""

import pytest
from django.urls import reverse

from tests.support import build
from tests.trainings import build_jobs, build_trainings
from tests.trainings.course_forms import page

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")
each_day = pytest.mark.parametrize(("last_day", "state"), [(0, "withdrawn"), (-1, "confirmed")])
REFUSAL = "last day has passed"


@each_day
def test_firm_withdraws_until_the_last_day(client, last_day, state):
    boss = build.user()
    firm = build_jobs.offering_firm(boss)
    course = build_trainings.course("running", days=(-3, last_day))
    enrolment = build_trainings.enrolment(course, firm=firm)
    url = reverse("trainings:firm_withdraw", args=[firm.tracking_code, course.slug, enrolment.number])
    client.force_login(boss)
    is_offered = url in client.get(reverse("trainings:firm_course", args=[firm.tracking_code, course.slug])).text

    answer = client.post(url, follow=True)

    assert course.enrolments.get().state == state
    assert is_offered == (state == "withdrawn")
    assert (REFUSAL in answer.text) != is_offered


@each_day
def test_learner_withdraws_until_the_last_day(client, last_day, state):
    user = build.user()
    course = build_trainings.course("running", days=(-3, last_day))
    enrolment = build_trainings.enrolment(course, build_trainings.learner(user=user))
    client.force_login(user)

    client.post(reverse("trainings:mine"), {"do": "withdraw", "enrolment": enrolment.pk})

    assert course.enrolments.get().state == state


def test_office_still_withdraws(desk):
    course = build_trainings.course("running", days=(-3, -1))
    enrolment = build_trainings.enrolment(course)

    desk.post(page(course, "desk"), {"act": "withdraw", "enrolment": enrolment.pk})

    assert course.enrolments.get().state == "withdrawn"
