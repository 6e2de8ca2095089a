"""A course that was held before it was entered."""

import datetime as dt

import pytest
from django.contrib.auth.models import Permission
from django.core.exceptions import ValidationError
from django.urls import reverse

from council.models import ProgramYear
from post.models import Message
from tests.dues.pages import open_page
from tests.members import build_firms
from tests.support import build
from tests.trainings.course_forms import day
from tests.trainings.past_courses.steps import FACTS, FIRST, LAST, add_form, admin, enrol, states
from trainings.domain.links import learner_token
from trainings.models import Course, Enrolment
from trainings.services import courses, places, teachers, undo
from trainings.services.series import add_series

pytestmark = pytest.mark.usefixtures("db", "english")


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

    assert options == [f"\u2068{plan}\u2069 (1403)"]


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
