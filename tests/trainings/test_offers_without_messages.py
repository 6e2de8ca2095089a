"""Staff confirm offered places, and course pages promise no message that the portal cannot send."""

import pytest
from django.urls import reverse
from django.utils import timezone

from council.models import Cluster
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form
from tests.trainings import build_trainings as make
from trainings.hooks.queues import waiting_items
from trainings.models import Enrolment
from trainings.services import places

pytestmark = pytest.mark.usefixtures("english", "cluster")
ADDRESS = {"email": "sara@example.org", "mobile": "+989121234567"}


def next_in_line(days=20, learner=None):
    """The waiting learner of a course whose only place was just given up."""
    course = make.course(seats=1, days=(days,))
    placed, waiting = make.enrolment(course), make.enrolment(course, learner, state="waiting")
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


def learner_with(*fields):
    return make.learner("Sara", **{field: ADDRESS[field] for field in fields})


@pytest.mark.parametrize("days", [20, 1], ids=["to one", "to all"])
def test_unreachable_offer_is_a_task(one_channel, staff, staff_client, days):
    next_in_line(days, learner_with(one_channel.on))
    assert open_tasks(staff) == 0

    enrolment = next_in_line(days, learner_with(one_channel.off))
    assert open_tasks(staff) == 1
    assert "has been notified" not in staff_client.get(people_url(enrolment)).text
    listed = staff_client.get(reverse("admin:trainings_course_changelist"), {"waits": "offers"})
    assert list(listed.context["cl"].result_list) == [enrolment.course]


def test_offer_to_nobody_is_a_task(staff):
    next_in_line(learner=make.learner(added_by_firm=build_firms.firm()))
    assert open_tasks(staff) == 1


def test_messages_use_the_working_address(one_channel):
    assert learner_with("email", "mobile").address == ADDRESS[one_channel.on]


def test_staff_record_any_learner_address(one_channel, staff_client):
    learner = learner_with(one_channel.on)
    url = reverse("admin:trainings_learner_address", args=[learner.pk])
    assert "is told" not in staff_client.get(url).text
    assert submit_form(staff_client, url, {"contact": "0912"}).errors

    page = submit_form(staff_client, url, {"contact": ADDRESS[one_channel.off]})

    learner.refresh_from_db()
    assert learner.addresses == list(ADDRESS.values())
    assert "will be notified" not in page.text


def test_staff_record_any_teacher_address(one_channel, staff_client):
    course = make.course()
    url = reverse("admin:trainings_course_attendance", args=[course.pk])
    submit_form(
        staff_client, url, {"teacher_contact": ADDRESS[one_channel.off]}, button="Add the teacher’s contact"
    ).accepted()
    course.refresh_from_db()
    assert course.teacher_contact == ADDRESS[one_channel.off]


def test_change_names_the_unreachable(one_channel, staff_client):
    course = make.course()
    for name, field in (("Mina", one_channel.on), ("Sara", one_channel.off)):
        url = reverse("admin:trainings_course_desk", args=[course.pk])
        submit_form(
            staff_client, url, {"full_name": name, "contact": ADDRESS[field]}, button="Enrol a person"
        ).accepted()
    page = submit_form(staff_client, reverse("admin:trainings_course_change", args=[course.pk]), {"place": "Hall 2"})
    assert "Cannot be reached by email or SMS: Sara." in page.text


def test_own_unreachable_address_enrols(one_channel, client):
    client.force_login(build.user("Sara", **{"email": None, one_channel.off: ADDRESS[one_channel.off]}))
    page = submit_form(client, reverse("trainings:enrol", args=[make.course().slug]), {"full_name": "Sara"})
    assert Enrolment.objects.get().state == "confirmed"
    assert "We have sent" not in page.text
    assert "You will get a reminder" not in client.get(reverse("trainings:mine"), follow=True).text


def test_other_unreachable_address_is_refused(one_channel, client):
    client.force_login(build.user())
    url = reverse("trainings:enrol", args=[make.course().slug])
    assert "at the moment" in submit_form(client, url, {"contact": ADDRESS[one_channel.off]}).text


def test_firm_cannot_invite_the_unreachable(one_channel, client):
    person = build_firms.representative()
    client.force_login(person.user)
    url = reverse("trainings:firm_course", args=[person.firm.tracking_code, make.course().slug])
    page = submit_form(client, url, {"row-1-full_name": "Sara", "row-1-contact": ADDRESS[one_channel.off]})
    assert "Leave this empty" in page.text
