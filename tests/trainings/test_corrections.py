"""Undoing a mistake on a course loses nothing."""

import datetime as dt
import json

import pytest
from django.core.cache import cache
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from post.models import Message
from tests.dues import build_dues
from tests.editions import build_editions
from tests.reports.build_courses import two_courses
from tests.reports.shown import shown
from tests.support import build
from tests.support.forms import submit_form
from tests.trainings import build_trainings as make
from tests.trainings.certifying import certificate, ended_course, taught
from tests.trainings.course_forms import day, page
from trainings.domain.feedback_period import is_closed
from trainings.domain.links import learner_token
from trainings.models import Certificate, Course, Enrolment
from trainings.notifications.asking import due_after
from trainings.notifications.message_kinds import is_place_as_described
from trainings.services import batches, changes, courses, places, undo
from trainings.services.certificates import issue_certificate, revoke_certificate
from trainings.services.learners import erase_learner
from trainings.services.results import correct_result

PERSON = {"full_name": "Sara Karimi", "contact": "sara@example.org"}


@pytest.fixture
def submit(client, facilitator):
    build.cluster()
    client.force_login(facilitator)
    return lambda course, tab, button, **values: submit_form(client, f"/en{page(course, tab)}", values, button=button)


@pytest.fixture
def correct(staff):
    def run(row, sessions, why="Paper sheet", by=staff):
        attended = {one.pk for one in row.course.sessions.all()[:sessions]}
        return correct_result(enrolment=row, attended=attended, why=why, by=by)

    return run


def enrol(course):
    return places.enrol(course=course, learner=make.learner(), door="staff")


def states(course):
    return list(course.enrolments.order_by("number").values_list("state", flat=True))


@pytest.mark.parametrize(
    ("sessions", "state", "printed"), [(3, "completed", [3]), (2, "failed", []), (0, "no_show", [])]
)
def test_certificate_follows_correction(correct, sessions, state, printed):
    old = certificate()

    correct(old.enrolment, sessions)
    row = correct(old.enrolment, sessions)

    assert row.state == state
    assert [one.payload["attended"] for one in Certificate.objects.valid()] == printed
    assert "Paper sheet" not in Certificate.objects.exclude(revoked_at=None).get().revoked_because


@pytest.mark.parametrize(("is_revoked", "valid"), [(False, 1), (True, 0)])
def test_revoked_certificate_stays_revoked(correct, staff, is_revoked, valid):
    old = certificate()
    if is_revoked:
        revoke_certificate(certificate=old, by=staff, why="Somebody else attended")

    correct(old.enrolment, 0)
    correct(old.enrolment, 3)

    assert Certificate.objects.valid().count() == valid


def test_only_who_may_revoke_takes_a_certificate_away(correct, facilitator):
    with pytest.raises(ValidationError):
        correct(certificate().enrolment, 1, by=facilitator)

    assert Certificate.objects.valid().get().enrolment.state == "completed"


def test_correction_needs_reason_and_ended_course(correct):
    with pytest.raises(ValidationError):
        correct(taught(ended_course()), 1, why=" ")
    with pytest.raises(ValidationError):
        correct(enrol(make.course()), 1)


@pytest.mark.parametrize("state", ["no_show", "withdrawn"])
def test_correction_does_not_reopen_feedback(correct, state):
    course = ended_course(days=(-50, -49))
    row = taught(course, attended=0, state=state)
    course.enrolments.update(ended_at=timezone.now() - dt.timedelta(days=40))

    assert correct(row, 2).state == "completed"
    assert is_closed(course, "after")
    assert not due_after(day(1))


def test_walk_ins_are_entered_afterwards(submit, facilitator):
    course = make.course("running", seats=1, days=(-1,))
    make.enrolment(course)
    make.enrolment(course, state="waiting")

    submit(course, "desk", "Enrol a person", **PERSON)
    batches.enrol_many(
        course=course,
        people=[{"full_name": "Ali", "contact": "ali@example.org", "firm": None}],
        door="import",
        by=facilitator,
    )

    assert states(course) == ["confirmed", "waiting", "confirmed", "confirmed"]
    assert not Message.objects.exists()


def test_past_course_sends_nothing(submit, client, facilitator):
    course = make.course("draft", days=(-90,), fee=1000)

    submit(course, "act/record", "Record as already held")
    submit(course, "desk", "Enrol a person", **PERSON)
    submit_form(
        client, f"/en/trainings/door/{course.slug}/{course.sessions.get().pk}/", button="Mark the rest present (1)"
    )
    ended = submit(course, "act/end", "End with these results")
    row = issue_certificate(enrolment=course.enrolments.get(), by=facilitator).enrolment

    assert "No one" not in ended.text
    assert not row.course.records_fees
    assert not due_after(day(1))
    assert not Message.objects.exists()


def test_course_with_free_places_is_not_called_full(submit):
    course = make.course("running", days=(0, 1))
    make.enrolment(course, state="waiting")

    answer = submit(course, "desk", "Add to the waiting list", **PERSON)

    assert "Others are already waiting, so Sara Karimi" in answer.text
    assert "is full" not in answer.text


def test_staff_restore_a_place_that_was_passed_on(submit):
    course = make.course(seats=1)
    first, _second = enrol(course), enrol(course)
    places.withdraw(enrolment=first)

    submit(course, "desk", "Restore the enrolment", why="Mistake")

    assert states(course) == ["confirmed", "offered"]
    assert not is_place_as_described(Message.objects.get(key__contains="/withdrawn/"))
    assert Message.objects.filter(key__contains="/confirmed/").count() == 2
    assert Message.objects.filter(key__contains="/confirmed/", state="waiting").count() == 1


def test_learner_returns_to_front_of_queue(client, db):
    course = make.course(seats=1)
    first, _second, third = enrol(course), enrol(course), enrol(course)
    places.withdraw(enrolment=first)

    submit_form(client, f"/en/trainings/mine/{learner_token(first.learner)}/", button="Undo the withdrawal")

    assert list(course.enrolments.waiting()) == [first, third]


@pytest.mark.parametrize(("by_staff", "days", "door"), [(True, 0, "public"), (False, 2, "public"), (False, 0, "firm")])
def test_only_own_recent_withdrawal_is_undone(facilitator, by_staff, days, door):
    row = places.withdraw(enrolment=enrol(make.course()), by=facilitator if by_staff else None)
    Enrolment.objects.update(ended_at=timezone.now() - dt.timedelta(days=days))

    with pytest.raises(ValidationError):
        undo.restore_enrolment(enrolment=row, by=None, door=door)


def test_enrolling_again_keeps_attendance(facilitator):
    course = make.course("running", days=(-1, 0))
    old = places.withdraw(enrolment=taught(course, attended=1, state="confirmed"))

    new = places.enrol(course=course, learner=old.learner, door="staff")

    assert [mark.is_present for mark in new.attendances.all()] == [True, False]
    with pytest.raises(ValidationError):
        undo.restore_enrolment(enrolment=old, by=facilitator, door="staff")


def test_cancellation_is_undone(submit, facilitator):
    course = make.course(seats=2)
    for state in ("confirmed", "offered", "waiting"):
        make.enrolment(course, state=state)
    courses.cancel_and_tell(course=course, by=facilitator, why="Mistake")

    submit(course, "act/reinstate", "Undo the cancellation", why="Mistake")

    assert states(course) == ["confirmed", "offered", "waiting"]
    assert Message.objects.filter(key__contains="/reinstated/").count() == 3
    assert not any(map(is_place_as_described, Message.objects.filter(key__contains="/cancelled/")))
    assert courses.cancel_and_tell(course=course, by=facilitator, why="Now for real")[1].queued == 3


def test_announcement_is_undone_until_someone_enrols(submit, facilitator):
    course = make.course()

    assert "Announce course" in submit(course, "act/draft", "Return to draft", why="Mistake").text
    with pytest.raises(ValidationError):
        undo.return_to_draft(course=enrol(make.course()).course, by=facilitator)


def test_only_latest_result_is_sent(correct):
    row = taught(ended_course(), attended=1, state="failed", language="en")

    for sessions in (4, 0, 4):
        correct(row, sessions)

    assert "“completed”" in Message.objects.get(state="waiting").body


def test_published_report_stays_after_correction(correct, client):
    year = build_editions.ready_year()
    no_show = two_courses(year.one).in_first[2]
    edition = build_editions.publish(build_editions.frozen(year))
    before = shown(client.get("/progress/1403/editions/1/")).one("main").text
    assert "دوره یکم" in before

    correct(no_show, 4)
    cache.clear()
    edition.refresh_from_db()

    assert client.get("/progress/1403/").context["facts"][0]["figure"] == "۴"
    assert json.loads(edition.document)["trainings"]["sums"]["trained"] == 3
    assert shown(client.get("/progress/1403/editions/1/")).one("main").text == before


def test_correction_warns_that_it_gives_a_place(client, staff):
    row = taught(ended_course(), attended=0, state="withdrawn")
    client.force_login(staff)

    url = reverse("admin:trainings_course_result", args=[row.course_id, row.number])

    assert "any fee applies" in client.get(f"/en{url}").text


def test_learner_erased_meanwhile_gets_no_place_back(staff):
    course = make.course(seats=1)
    first, _second = enrol(course), enrol(course)
    courses.cancel_and_tell(course=course, by=staff, why="Mistake")
    erase_learner(learner=first.learner, by=build.user(is_superuser=True))

    undo.reinstate_course(course=course, by=staff)

    assert states(course) == ["withdrawn", "offered"]


@pytest.mark.parametrize("step", [undo.return_to_draft, courses.copy_course])
def test_draft_from_past_course_records_fees(staff, step):
    build_dues.switch_on()
    step(course=courses.record_past_course(course=make.course("draft", days=(-90,), fee=1000), by=staff), by=staff)

    assert Course.objects.get(state="draft").records_fees


def test_past_course_moved_to_the_future_records_fees(db):
    build_dues.switch_on()
    changes.follow_first_day(make.course("running", days=(5,), is_retrospective=True, records_fees=False))

    assert Course.objects.get().records_fees


def test_undoing_needs_a_reason(submit, staff):
    withdrawn = places.withdraw(enrolment=enrol(make.course()))
    cancelled, _outcome = courses.cancel_and_tell(course=make.course(), by=staff, why="Mistake")
    announced = make.course()

    assert "Enter a reason" in submit(withdrawn.course, "desk", "Restore the enrolment", why=" ").text
    assert submit(cancelled, "act/reinstate", "Undo the cancellation").errors
    assert submit(announced, "act/draft", "Return to draft").errors
