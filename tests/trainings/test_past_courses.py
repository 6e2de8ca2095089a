"""A course that was held before it was entered, and has no attendance sheets."""

import datetime as dt
from decimal import Decimal

import pytest
from django.contrib.auth.models import Permission
from django.core.exceptions import ValidationError
from django.urls import reverse

from actionplans.models import Indicator
from actionplans.registries.measures import find, with_live
from council.models import ProgramYear
from post.models import Message
from reports.domain.reading.courses_kept import KEPT
from reports.domain.reading.people_counts import OF_COURSES
from tests.dues.pages import open_page
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings as make
from tests.trainings.course_forms import day
from trainings.domain.links import learner_token
from trainings.hooks.queues import certificates_owed
from trainings.models import Course, Enrolment
from trainings.services import attendance, certificates, courses, places, results, teachers, undo
from trainings.services.certifying.jobs import begin_issue
from trainings.services.enrolling import enrol_person
from trainings.services.series import add_series

pytestmark = pytest.mark.usefixtures("db", "english")
FIRST = dt.date(2024, 6, 1)
LAST = dt.date(2024, 6, 20)
FACTS = {"title": "Dyeing", "summary": "Natural dyes", "provider_new": "Trade school", "kind": "skill", "place": "Hall"}
FACTS |= {"first_day": FIRST, "last_day": LAST, "hours": 24, "fee": "500000"}
NO_CERTIFICATES = "Attendance was not recorded, so there are no certificates."


def add_form(user):
    listing = open_page(user, "admin:trainings_course_changelist")
    [link] = listing.tree.xpath("//a[normalize-space()='Record a past course']/@href")
    return listing.browser.open(link).form("title")


def admin(user, name, course, *args):
    return open_page(user, f"admin:trainings_course_{name}", course.pk, *args)


def enrol(course, by, name, firm=None):
    contact = f"{name.lower()}@example.org"
    return enrol_person(course=course, door=Enrolment.Door.STAFF, by=by, full_name=name, contact=contact, firm=firm)


def end(user, course):
    admin(user, "act", course, "end").form("without_attendance").submit({"without_attendance": "on"}).accepted()
    course.refresh_from_db()


def states(course):
    return list(course.enrolments.order_by("number").values_list("state", flat=True))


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


def test_one_form_records_the_course(facilitator):
    page = add_form(facilitator).submit(FACTS, twice=True).accepted()

    course = Course.objects.get()
    assert (course.starts_on, course.ends_on) == (FIRST, LAST)
    assert course.state == Course.State.RUNNING
    assert course.is_retrospective
    assert not course.records_fees
    assert not course.sessions.exists()
    assert "Add sessions" not in page.text


def test_form_shows_what_will_be_published(facilitator):
    build.approve(build.plan())
    form = add_form(facilitator)

    folded = set(form.page.tree.xpath("//details//*[@name]/@name"))
    assert {"hours", "level", "plan", "fee", "eligibility"} <= form.names - folded
    assert not {"seats", "opens_on", "closes_on", "weekdays"} & form.names
    assert form.values.get("fee", [""]) == [""]
    assert "The course will be public." in form.page.text


@pytest.mark.parametrize(
    ("typed", "error"),
    [
        ({"fee": ""}, "Fill in"),
        ({"hours": ""}, "Fill in"),
        ({"first_day": ""}, "Fill in"),
        ({"last_day": FIRST - dt.timedelta(days=1)}, "must not be before the first day"),
        ({"first_day": FIRST.replace(year=1924)}, "over three years"),
        ({"last_day": "today"}, "must be before today"),
    ],
)
def test_refusal_keeps_the_form(facilitator, typed, error):
    typed = {name: day(0) if value == "today" else value for name, value in typed.items()}

    page = add_form(facilitator).submit(FACTS | typed)

    assert error in " ".join(page.errors)
    assert page.form("last_day").values["title"] == ["Dyeing"]
    assert not Course.objects.exists()


def test_plan_must_be_of_its_year(facilitator):
    plan = build.plan()
    build.approve(plan)
    earlier = {"first_day": dt.date(2023, 6, 1), "last_day": dt.date(2023, 6, 2), "plan": plan.pk}

    page = add_form(facilitator).submit(FACTS | earlier)

    assert "This plan belongs to 1403" in " ".join(page.errors)


def test_plans_of_closed_years_are_offered(facilitator):
    plan = build.plan()
    build.approve(plan)
    build.plan()  # a draft
    ProgramYear.objects.update(state=ProgramYear.State.CLOSED)

    options = add_form(facilitator).page.tree.xpath("//select[@name='plan']/option[@value!='']/text()")

    assert options == [f"{plan} (1403)"]


def test_empty_list_is_not_zero_people(facilitator):
    add_form(facilitator).submit(FACTS).accepted()
    course = Course.objects.get()

    assert "Enter the people who completed" in admin(facilitator, "act", course, "end").text
    assert refusal_to_end(course, facilitator) == "lists"


def test_firm_only_reads_a_past_course(facilitator, spanned):
    firm = build_firms.firm(active_since=build_firms.LONG_AGO)
    row = enrol(spanned, facilitator, "Ali", firm)
    page = open_page(build_firms.representative(firm).user, "trainings:firm_course", firm.tracking_code, spanned.slug)

    page.browser.post(reverse("trainings:firm_withdraw", args=[firm.tracking_code, spanned.slug, row.number]))

    assert "Ali" in page.text
    for text in ("enrol by", "Payment", "Give up the place"):
        assert text not in page.text
    assert set(states(spanned)) == {"confirmed"}


def test_learner_cannot_withdraw_from_a_past_course(client, with_sessions):
    row = with_sessions.enrolments.get()
    url = reverse("trainings:mine_open", args=[learner_token(row.learner)])

    assert client.get(url).status_code == 200
    assert client.get(url, {"withdraw": row.pk}).status_code == 404
    assert client.post(url, {"do": "withdraw", "enrolment": row.pk}).status_code == 404
    assert states(with_sessions) == ["confirmed"]


def test_firm_cannot_undo_a_withdrawal_from_a_past_course(facilitator, spanned):
    firm = build_firms.firm(active_since=build_firms.LONG_AGO)
    row = enrol(spanned, facilitator, "Ali", firm)
    build_firms.representative(firm, user=facilitator)  # so the office's withdrawal also counts as the firm's own
    places.withdraw(enrolment=row, by=facilitator)
    restore = reverse("trainings:firm_restore", args=[firm.tracking_code, spanned.slug, row.number])
    page = open_page(build_firms.representative(firm).user, "trainings:firm_course", firm.tracking_code, spanned.slug)

    page.browser.post(restore)

    assert "Ali" in page.text
    assert restore not in page.source
    assert Enrolment.objects.get(pk=row.pk).state == "withdrawn"


def test_publishing_needs_its_permission():
    editor = build.user(is_staff=True)
    names = ["add_course", "view_course", "view_enrolment", "add_institution"]
    editor.user_permissions.set(Permission.objects.filter(codename__in=names))

    add_form(editor).submit(FACTS).accepted()

    assert Course.objects.get().state == Course.State.DRAFT


def test_capacity_grows_with_the_list(spanned):
    assert states(spanned) == ["confirmed", "confirmed"]
    assert spanned.seats == 2


def test_same_form_edits_it(facilitator, spanned):
    earlier = FIRST - dt.timedelta(days=100)

    admin(facilitator, "change", spanned).form("first_day").submit({"first_day": earlier, "fee": "0"}).accepted()

    spanned.refresh_from_db()
    assert (spanned.starts_on, spanned.ends_on) == (earlier, LAST)
    assert spanned.closes_on < earlier
    assert spanned.opened_at.date() < earlier
    assert spanned.has_only_span
    assert spanned.seats == 2
    assert [row.fee for row in spanned.enrolments.all()] == [0, 0]
    assert not Message.objects.exists()


def test_draft_keeps_its_span(facilitator):
    add_form(facilitator).submit(FACTS).accepted()
    course = Course.objects.get()
    undo.return_to_draft(course=course, by=facilitator)

    with pytest.raises(ValidationError) as refusal:
        courses.announce_course(course=course, by=facilitator)

    assert refusal.value.code == "past"
    assert "Add sessions" not in admin(facilitator, "desk", course).text
    assert courses.record_past_course(course=course, by=facilitator).ends_on == LAST


def test_span_takes_no_sessions(facilitator, spanned):
    times = {"starts_at": dt.time(9), "ends_at": dt.time(11)}

    with pytest.raises(ValidationError) as refusal:
        add_series(course=spanned, weekdays=range(7), first_on=day(-3), count=1, **times)

    assert refusal.value.code == "span"
    assert admin(facilitator, "series", spanned).find_form("weekdays") is None
    assert "sessions-TOTAL_FORMS" not in admin(facilitator, "change", spanned).form("title").names


def test_span_offers_no_placeholders(facilitator, spanned):
    pages = " ".join(admin(facilitator, name, spanned).source for name in ("desk", "details", "attendance"))

    for text in ("Add sessions", "Change capacity", "Teacher’s contact", "Certificates issued", "waiting list"):
        assert text not in pages


def test_span_has_no_teacher_link(facilitator, spanned):
    teachers.set_teacher_contact(course=spanned, contact="teacher@example.org", by=facilitator)
    spanned.refresh_from_db()

    assert teachers.teacher_url(spanned) == ""


def test_copy_is_an_ordinary_draft(facilitator, ended):
    copy = courses.copy_course(course=ended, by=facilitator)

    assert copy.gives_certificates


def test_public_page_shows_the_span(spanned):
    page = open_page(None, "trainings:course_detail", spanned.slug)

    assert "1 June 2024 to 20 June 2024" in page.text
    assert "0 sessions" not in page.text
    assert "Free of charge" not in page.text
    assert "maximumAttendeeCapacity" not in page.source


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
