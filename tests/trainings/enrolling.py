"""A stranger at the public form, with the test client."""

from django.urls import reverse

from tests.support.outbox import code_in, last_message
from trainings.models import Enrolment

EMAIL = "learner@example.org"
State = Enrolment.State


def form_of(course):
    return reverse("trainings:enrol", args=[course.slug])


def begin(client, course, contact=EMAIL, full_name="سارا کارون", **fields):
    """Name and address typed and sent; gives the address of the code's page."""
    response = client.post(form_of(course), {"full_name": full_name, "contact": contact} | fields)
    assert response.status_code == 302, response.text
    return response.headers["Location"]


def confirm(client, page, code=None):
    return client.post(page, {"code": code or code_in(last_message()), "go": "confirm"})


def enrolled(client, course, contact=EMAIL, **fields):
    """The whole way; gives the enrolment."""
    page = begin(client, course, contact, **fields)
    response = confirm(client, page)
    assert response.status_code == 302, response.text
    return Enrolment.objects.get(course=course, learner__email=contact)


def states(course):
    course.refresh_from_db()
    return list(course.enrolments.order_by("number").values_list("state", flat=True)), course.taken
