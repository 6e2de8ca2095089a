"""The courses' part of loading a cluster, with their people and what came of them; written without letters, as sample.

Days are named, or counted from the day of loading (``_in``).
"""

import datetime as dt
from dataclasses import dataclass

from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext as _

from core.data_files import files
from core.data_files.files import made, noon, offset
from core.db.bulk_history import delete_with_history
from council.models import Section
from filing.services import record_changes
from members.models import Capability, Firm
from ops.loading import jobs as jobs_part
from ops.loading.actionplans import named_plan
from ops.loading.council import settings
from persian.jalali import today
from post.models import Message, reference_to
from trainings.domain.feedback_period import OPEN_FOR, invitation_day
from trainings.models import (
    Certificate,
    CertificateJob,
    Course,
    CourseFeedback,
    CourseSession,
    Enrolment,
    Learner,
    SessionAttendance,
)
from trainings.services.certificates import ISSUED, counted, make_certificates
from trainings.services.courses import refresh_days, result_of

State, Result = Course.State, Enrolment.State
FRIDAY = 4


def marks(value):
    """Attendance as signs: 1 there, 0 not."""
    if not isinstance(value, str) or set(value) - {"0", "1"}:
        raise ValueError(_("Only 0 and 1 are allowed here, one digit for each session."))
    return value


def grade(value):
    if value not in range(1, 6):
        raise ValueError(_("Enter a score from 1 to 5."))
    return value


PERSON = {
    "name": files.text,
    "email": files.text,
    "firm?": files.text,
    "offered?": files.yes,
    "came?": marks,
    "grades?": [grade],
} | files.columns(CourseFeedback, "use? effect?")
COURSE = (
    files.columns(Course, "slug title title_en? kind level? teacher? summary summary_en? hours fee? city? place seats")
    | files.columns(Course, "place_en? eligibility? firm_quota? opens_on? closes_on? state cancelled_because?")
    | files.columns(CourseSession, "starts_at ends_at")
    | {
        "provider": files.text,
        "plan?": files.text,
        "sections?": [files.whole],
        "syllabus?": [files.text],
        "capabilities?": [files.text],
        "opens_in?": offset,
        "closes_in?": offset,
        "days?": [files.day],
        "days_in?": [offset],
        "topics?": [files.text],
        "topics_en?": [files.text],
        "people?": [PERSON],
    }
)
SCHEMAS = {"reported": {"course_kind?": [settings.KIND]}, "sample": {"course?": [COURSE]} | jobs_part.SCHEMA}


@dataclass
class Person:
    """One line of a course in the file, and the rows that it became."""

    place: files.Place
    row: dict
    enrolment: Enrolment


@dataclass
class Loading:
    """What the courses of one load share: rows by key, learners by address, the staff account that acted."""

    context: object
    firms: dict
    capabilities: dict
    sections: dict
    learners: dict
    by: object


def load(data, *, context):
    """The courses of all files, then the jobs; files of facts hold none. Raises DataFileError."""
    load_courses(data, context)
    jobs_part.load(data, context=context)


def load_kinds(file, *, context):
    settings.load_kinds(file, "course_kind", Course.KINDS, context, unlisted=[Course.Kind.ICT.value])


def load_courses(data, context):
    rows = files.rows_of(data, "course") if context.is_sample else []
    if not rows:
        return
    firms = {firm.slug: firm for firm in Firm.objects.filter(is_sample=True)}
    capabilities = {row.key: row for row in Capability.objects.all()}
    sections = {row.order: row for row in Section.objects.all()}
    by = context.account(rows[0][0], "facilitator")
    loading = Loading(context, firms, capabilities, sections, learners={}, by=by)
    load_learners(rows, loading)
    for place, row in rows:
        load_course(place, row, loading)


def load_learners(rows, loading):
    """Each address is one person, however many courses they take."""
    for place, row in rows:
        for at, person in place.each(row, "people"):
            if person["email"] not in loading.learners:
                firm = at.find(person, "firm", loading.firms)
                learner = Learner(full_name=person["name"], email=person["email"], added_by_firm=firm, is_sample=True)
                with at:
                    learner.clean_fields()
                loading.learners[person["email"]] = learner
    new = Learner.objects.bulk_create(learner for learner in loading.learners.values() if learner.pk is None)
    loading.context.made[Learner._meta.verbose_name_plural] += len(new)


def load_course(place, row, loading):
    days = days_of(place, row)
    course = made(
        Course,
        row,
        provider=loading.context.institution(place.at("provider"), row["provider"]),
        plan=named_plan(place, row),
        syllabus="\n".join(row.get("syllabus", [])),
        opens_on=one_day(place, row, "opens"),
        closes_on=one_day(place, row, "closes"),
        records_fees=False,  # the files hold no payments
        starts_on=days[0],
        ends_on=days[-1],
        is_sample=True,
    )
    course.created_at = course.changed_at = course.opened_at = noon(course.opens_on)
    loading.context.save(place, course)
    course.capabilities.set(place.find_all(row, "capabilities", loading.capabilities))
    course.sections.set(place.find_all(row, "sections", loading.sections))
    sessions = CourseSession.objects.bulk_create(sessions_of(place, row, course, days))
    refresh_days(course)
    loading.context.tell(course, way_of(course), by=loading.by)
    people = enrol_people(place, row, course, loading)
    mark_attendance(people, sessions, loading)
    give_results(people, course, len(sessions), loading)
    take_feedback(people, course)
    give_certificates(course, len(sessions), loading)


def sessions_of(place, row, course, days):
    """Unsaved sessions, one a day, with their topics if the file has any."""
    hours = {"starts_at": row["starts_at"], "ends_at": row["ends_at"]}
    sessions = [CourseSession(course=course, day=day, **hours) for day in days]
    for key, name in (("topics", "subject"), ("topics_en", "subject_en")):
        topics = row.get(key, [""] * len(days))
        if len(topics) != len(days):
            raise place.at(key).refuse(_("Enter one topic for each session."))
        with place.at(key):
            for session, topic in zip(sessions, topics, strict=True):
                setattr(session, name, CourseSession._meta.get_field(name).clean(topic, session))
    return sessions


def days_of(place, row):
    """The days of the sessions."""
    days = row.get("days") or [teaching_day(today() + dt.timedelta(days=number)) for number in row.get("days_in", [])]
    if not days:
        raise place.at("days").refuse(files.missing())
    return days


def one_day(place, row, name):
    day = place.day(row, name)
    return day if f"{name}_on" in row else teaching_day(day)


def teaching_day(day):
    """Nobody teaches on a Friday."""
    return day + dt.timedelta(days=1) if day.weekday() == FRIDAY else day


def way_of(course):
    """From the draft to the state that the file gives."""
    yield State.DRAFT, noon(course.opens_on)
    yield State.OPEN, noon(course.opens_on)
    if course.state in (State.RUNNING, State.CLOSED):
        yield State.RUNNING, noon(course.starts_on)
    if course.state == State.CLOSED:
        yield State.CLOSED, noon(course.ends_on)
    if course.state == State.CANCELLED:
        yield State.CANCELLED, noon(course.closes_on)


def enrol_people(place, row, course, loading):
    """Everybody in the order of the file: a place while there is one, then the wait list."""
    people = []
    for number, (at, person) in enumerate(place.each(row, "people"), 1):
        enrolment = Enrolment(
            course=course,
            learner=loading.learners[person["email"]],
            firm=at.find(person, "firm", loading.firms),
            number=number,
            state=state_of(person, number, course),
            offered_until=timezone.now() + course.offer_time if "offered" in person else None,
            door=Enrolment.Door.FIRM if "firm" in person else Enrolment.Door.PUBLIC,
            enrolled_at=noon(course.opens_on),
            agreed_fee=course.fee,
        )
        people.append(Person(at, person, enrolment))
    enrolments = Enrolment.objects.bulk_create(one.enrolment for one in people)
    for state in (Result.CONFIRMED, Result.OFFERED, Result.WAITING):
        rows = [row for row in enrolments if row.state == state]
        record_changes(rows, by=loading.by, old="", new=state, at=noon(course.opens_on))
    course.last_number, course.taken = len(people), min(len(people), course.seats)
    course.save(update_fields=["last_number", "taken"])
    loading.context.made[Enrolment._meta.verbose_name_plural] += len(people)
    return people


def state_of(person, number, course):
    if "offered" in person:
        return Result.OFFERED
    return Result.CONFIRMED if number <= course.seats else Result.WAITING


def mark_attendance(people, sessions, loading):
    """``came``: one sign a session, as far as the list goes."""
    marks = []
    for one in people:
        came = one.row.get("came", "")
        if len(came) > len(sessions):
            raise one.place.at("came").refuse(_("There are more digits than sessions."))
        marks += [
            SessionAttendance(
                session=session,
                enrolment=one.enrolment,
                is_present=sign == "1",
                recorded_by=loading.by,
                recorded_at=noon(session.day),
            )
            for session, sign in zip(sessions, came, strict=False)
        ]
    SessionAttendance.objects.bulk_create(marks)


def give_results(people, course, sessions, loading):
    """By the same rule as ``close_course()``; whoever waited to the end goes without a place."""
    if course.state != State.CLOSED:
        return
    at, groups = noon(course.ends_on), {}
    for one in people:
        old = one.enrolment.state
        came = one.row.get("came", "").count("1")
        ends = {Result.CONFIRMED: result_of(course, came, sessions), Result.OFFERED: Result.LAPSED}
        new = ends.get(old, Result.NO_PLACE)
        one.enrolment.state, one.enrolment.ended_at = new, at
        groups.setdefault((old, new), []).append(one.enrolment)
    Enrolment.objects.bulk_update([one.enrolment for one in people], ["state", "ended_at"])
    for (old, new), enrolments in groups.items():
        record_changes(enrolments, by=loading.by, old=old, new=new, at=at)


def give_certificates(course, sessions, loading):
    """Whoever completed got a certificate a week after the last day."""
    done = counted(course.enrolments.filter(state=Result.COMPLETED))
    at = noon(course.ends_on + dt.timedelta(days=7))
    certificates = Certificate.objects.bulk_create(make_certificates(done, sessions, loading.by, at=at))
    record_changes(certificates, by=loading.by, old="", new=ISSUED, at=at, why_of=lambda one: one.sha256)
    loading.context.made[Certificate._meta.verbose_name_plural] += len(certificates)


def take_feedback(people, course):
    """The answers after the course, and half a year later."""
    answers = []
    for one in people:
        if "grades" in one.row:
            grades = dict(zip(CourseFeedback.QUESTIONS, one.row["grades"], strict=True))
            answers.append(answer(one, CourseFeedback.Kind.AFTER, course.ends_on, 2, **grades))
        if "use" in one.row:
            told = {"use": one.row["use"], "effect": one.row["effect"]}
            answers.append(answer(one, CourseFeedback.Kind.FOLLOW_UP, course.ends_on, 185, **told))
    CourseFeedback.objects.bulk_create(answers)


def answer(one, kind, ends_on, days, **told):
    at = noon(ends_on + dt.timedelta(days=days))
    is_open = timezone.localdate() < invitation_day(kind, ends_on, ends_on) + OPEN_FOR
    return CourseFeedback(enrolment=one.enrolment, kind=kind, at=at, is_withheld=is_open, **told)


def remove_courses():
    """Delete every sample row of this room, before the firms'; gives the ids of the files that hung on it.

    Whoever enrolled in a course of the sample goes with it, as a line of it. Raises ProtectedError when a person of the
    sample stands in a real course.
    """
    courses = Course.objects.filter(is_sample=True)
    enrolments = Enrolment.objects.filter(course__in=courses)
    jobs = CertificateJob.objects.filter(course__in=courses)
    file_ids = list(jobs.exclude(file=None).values_list("file_id", flat=True))
    jobs.delete()
    for model in (CourseFeedback, Certificate, SessionAttendance):
        model.objects.filter(enrolment__in=enrolments).delete()
    Message.objects.filter(about__in=[reference_to(row) for row in (*courses, *enrolments)]).delete()
    enrolments.delete()
    delete_with_history(courses)
    Learner.objects.filter(Q(is_sample=True) | Q(user__is_sample=True)).delete()
    return file_ids + jobs_part.remove()
