"""Staff confirm offered places, and course pages promise no message that the portal cannot send."""

import pytest
from django.urls import reverse
from django.utils import timezone

from council.models import Cluster
from tests.support.forms import submit_form
from tests.trainings import build_trainings as make
from trainings.hooks.queues import waiting_items
from trainings.models import Enrolment
from trainings.services import places

pytestmark = pytest.mark.usefixtures("english", "cluster")


def next_in_line(days=20):
    """The waiting learner of a course whose only place was just given up."""
    course = make.course(seats=1, days=(days,))
    placed, waiting = make.enrolment(course), make.enrolment(course, state="waiting")
    places.withdraw(enrolment=placed)
    return waiting


def people_url(enrolment):
    return reverse("admin:trainings_course_desk", args=[enrolment.course_id])


def open_tasks(user):
    return sum(item.count for item in waiting_items(user) if item.url.endswith("waits=offers"))


def test_staff_confirm_an_offer(staff_client):
    enrolment = next_in_line()

    submit_form(staff_client, people_url(enrolment), button="Confirm the place", twice=True).accepted()

    enrolment.refresh_from_db()
    assert enrolment.state == "confirmed"
    assert enrolment.course.taken == 1


@pytest.mark.parametrize("days", [20, 1], ids=["to one", "to all"])
def test_offer_is_a_task(no_messages, staff, days):
    enrolment = next_in_line(days)
    assert open_tasks(staff) == 1

    places.promote(enrolment=enrolment, by=staff)
    assert open_tasks(staff) == 0


def test_no_task_with_messages(staff):
    next_in_line()
    assert open_tasks(staff) == 0


def test_expired_offer_is_not_confirmable(no_messages, staff, staff_client):
    enrolment = next_in_line()
    Enrolment.objects.filter(pk=enrolment.pk).update(offered_until=timezone.now())

    assert open_tasks(staff) == 0
    assert "Confirm the place" not in staff_client.get(people_url(enrolment)).text


def test_course_page_names_the_office(no_messages, client):
    Cluster.objects.update(office_phone="06133330000")

    page = client.get(reverse("trainings:course_detail", args=[make.course().slug])).text

    assert "tel:06133330000" in page.partition('id="places"')[2].partition("</section>")[0]
    assert "Enrol with your account" in page
