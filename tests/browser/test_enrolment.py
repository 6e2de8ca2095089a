"""The pages of those who enrol; the way through them is in test_course_story.py."""

import pytest
from django.test import Client
from django.urls import reverse

from tests.support import build
from tests.trainings import build_trainings
from trainings.domain.links import learner_token

pytestmark = pytest.mark.release
PAGES = ["/trainings/", "/trainings/programming/", "/trainings/programming/enrol/", "/trainings/mine/"]


@pytest.fixture
def course(groups):
    build.cluster()
    return build_trainings.course(
        title="برنامه‌نویسی وب برای کارکنان شرکت‌های خوشه",
        title_en="Web programming",
        slug="programming",
        city="اهواز",
        seats=1,
        teacher="مینا ناظری",
        syllabus="متغیر و حلقه\nپایگاه داده",
        online_link="https://class.example/room",
        is_sample=True,
        provider=build.institution("tvto", "اداره کل آموزش فنی و حرفه‌ای استان", name_en="Vocational training office"),
    )


def own_pages(course):
    """One's own page with each kind of place on it, and the page of a code."""
    learner = build_trainings.learner("سارا کارون", email="sara@example.org")
    build_trainings.enrolment(course, learner, state="offered")
    build_trainings.enrolment(build_trainings.course(days=(-3, -2), state="closed"), learner, state="completed")
    token = learner_token(learner)
    begun = Client().post(
        reverse("trainings:enrol", args=[course.slug]), {"full_name": "مریم", "contact": "new@example.org"}
    )
    own = [reverse(f"trainings:{name}", args=[token]) for name in ("mine_open", "stop")]
    return [*own, f"{own[0]}?withdraw={learner.enrolments.first().pk}", begun.headers["Location"]]


def test_the_pages_are_clean_narrow_and_wide(look_over, course):
    look_over(*PAGES, *own_pages(course))
