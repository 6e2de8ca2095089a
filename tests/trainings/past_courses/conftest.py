import pytest

from tests.trainings import build_trainings as make
from tests.trainings.past_courses.steps import FACTS, add_form, end, enrol
from trainings.models import Course
from trainings.services import courses


@pytest.fixture
def spanned(facilitator):
    add_form(facilitator).submit(FACTS).accepted()
    course = Course.objects.get()
    for name in ("Sara", "Reza"):
        enrol(course, facilitator, name)
    course.refresh_from_db()
    return course


@pytest.fixture
def with_sessions(facilitator):
    course = courses.record_past_course(course=make.course("draft", days=(-9, -8)), by=facilitator)
    enrol(course, facilitator, "Mina")
    course.refresh_from_db()
    return course


@pytest.fixture(params=["spanned", "with_sessions"])
def ended(request, facilitator):
    course = request.getfixturevalue(request.param)
    end(facilitator, course)
    return course
