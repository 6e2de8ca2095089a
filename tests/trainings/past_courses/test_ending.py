"""A past course can end without attendance sheets."""

from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError

from actionplans.models import Indicator
from actionplans.registries.measures import find, with_live
from post.models import Message
from reports.domain.reading.courses_kept import KEPT
from reports.domain.reading.people_counts import OF_COURSES
from tests.dues.pages import open_page
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings as make
from tests.trainings.course_forms import day
from tests.trainings.past_courses.steps import FACTS, LAST, add_form, admin, end, enrol, states
from trainings.hooks.queues import certificates_owed
from trainings.models import Course
from trainings.services import attendance, certificates, courses, results, undo
from trainings.services.certifying.jobs import begin_issue

pytestmark = pytest.mark.usefixtures("db", "english")
NO_CERTIFICATES = "Attendance was not recorded, so there are no certificates."


def test_everyone_completes_without_messages(ended):
    assert set(states(ended)) == {"completed"}
    assert ended.ended_without_attendance
    assert not Message.objects.exists()


def test_ending_needs_the_tick(facilitator, spanned):
    page = admin(facilitator, "act", spanned, "end").form("without_attendance").submit()

    assert page.errors
    assert states(spanned) == ["confirmed", "confirmed"]


def test_span_makes_no_no_shows(facilitator, spanned):
    with pytest.raises(ValidationError) as refusal:
        courses.close_course(course=spanned, by=facilitator)

    assert refusal.value.code == "span"


def test_sessions_page_offers_the_way(facilitator, with_sessions):
    page = admin(facilitator, "attendance", with_sessions)

    assert "No attendance sheets?" in page.text


def mark(course, by, is_present):
    marks = {row.pk: is_present for row in course.enrolments.all()}
    for session in course.sessions.all():
        attendance.record_attendance(session=session, marks=marks, by=by)


def refusal_to_end(course, by):
    with pytest.raises(ValidationError) as refusal:
        courses.close_course(course=course, by=by, without_attendance=True)
    return refusal.value.code


def test_empty_list_is_not_zero_people(facilitator):
    add_form(facilitator).submit(FACTS).accepted()
    course = Course.objects.get()

    assert "Enter the people who completed" in admin(facilitator, "act", course, "end").text
    assert refusal_to_end(course, facilitator) == "lists"


def test_marks_decide_the_results(facilitator, with_sessions):
    mark(with_sessions, facilitator, is_present=False)

    assert refusal_to_end(with_sessions, facilitator) == "lists"
    assert "No attendance sheets?" not in admin(facilitator, "desk", with_sessions).text


def test_announced_course_needs_marks(facilitator):
    course = make.course("running", days=(-2,))
    make.enrolment(course)

    assert refusal_to_end(course, facilitator) == "lists"


def test_certified_course_needs_marks(facilitator, with_sessions):
    mark(with_sessions, facilitator, is_present=True)
    courses.close_course(course=with_sessions, by=facilitator)
    certificates.issue_certificate(enrolment=with_sessions.enrolments.get(), by=facilitator)
    undo.reopen_course(course=with_sessions, why="Wrong sheet", by=facilitator)
    mark(with_sessions, facilitator, is_present=None)

    assert refusal_to_end(with_sessions, facilitator) == "lists"


def test_no_certificate_is_issued(facilitator, ended):
    with pytest.raises(ValidationError, match=NO_CERTIFICATES):
        certificates.issue_certificate(enrolment=ended.enrolments.first(), by=facilitator)
    with pytest.raises(ValidationError, match=NO_CERTIFICATES):
        begin_issue(course=ended, by=facilitator)


def test_no_certificate_is_promised(facilitator, ended):
    public = open_page(None, "trainings:course_detail", ended.slug)
    listing = open_page(facilitator, "admin:trainings_course_changelist", state__exact="closed")

    assert not certificates_owed().exists()
    assert NO_CERTIFICATES in public.text
    assert "Certificate when you pass" not in public.text
    assert "Learner feedback" not in public.text
    assert "Certificate" not in admin(facilitator, "desk", ended).text
    assert admin(facilitator, "certificates", ended).find_form(action="/certificate/") is None
    assert str(ended) in listing.text
    assert not [link for link in listing.links if "/certificate/course/" in link]


def test_correction_makes_no_no_show(staff, ended):
    row = ended.enrolments.first()

    with pytest.raises(ValidationError, match="Reopen the course"):
        results.correct_result(enrolment=row, attended=set(), why="A mistake", by=staff)

    assert "Correct the result" not in admin(staff, "desk", ended).text
    assert admin(staff, "result", ended, row.number).find_form("why") is None


def test_ended_course_has_a_record(facilitator, ended):
    page = admin(facilitator, "change", ended)

    assert page.status == 200
    assert page.find_form("title") is None


def test_reopening_clears_the_choice(facilitator, with_sessions):
    end(facilitator, with_sessions)
    undo.reopen_course(course=with_sessions, why="The sheets were found", by=facilitator)
    mark(with_sessions, facilitator, is_present=False)

    course = courses.close_course(course=with_sessions, by=facilitator)

    assert course.gives_certificates
    assert states(course) == ["no_show"]


def test_counted_but_not_in_the_rate(facilitator):
    """A course with sheets has one completion and one failure."""
    plan = build.plan()
    build.approve(plan)
    add_form(facilitator).submit(FACTS | {"plan": plan.pk}).accepted()
    course = Course.objects.get()
    enrol(course, facilitator, "Sara", build_firms.firm(active_since=build_firms.LONG_AGO))
    end(facilitator, course)
    marked = make.course("closed", days=((LAST - day(0)).days,), plan=plan)
    make.enrolment(marked, state="completed")
    make.enrolment(marked, state="failed")
    right = {"people-trained": 3, "people-completed": 2, "firms-reached": 1, "pass-share": Decimal(50)}
    for measure in right:
        build.indicator(plan, measure=measure)

    queried = with_live(Indicator.objects.all(), plan.year.end)
    [cached] = KEPT.of([plan.year])
    _head, lines = find("pass-share").breakdown(plan, plan.year.start, plan.year.end)

    assert {row.measure: row.live for row in queried} == right
    assert {measure: OF_COURSES[measure](cached) for measure in right} == right
    assert [line[0] for line in lines[:]] == [marked.slug]
    page = open_page(None, "reports:year_trainings", 1403)
    assert "left out of the completion rate" in page.text
    assert "attendance requirement" not in page.text


def test_api_says_what_is_unknown(client, facilitator, spanned):
    end(facilitator, spanned)

    row = client.get("/api/v1/courses").json()["rows"][0]

    assert row["has_only_span"]
    assert row["ended_without_attendance"]
    assert row["completed"] == 2
