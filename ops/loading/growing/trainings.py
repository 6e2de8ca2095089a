"""Generate closed courses like the sample's, with learners, attendance, feedback and certificates."""

import datetime as dt
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import islice
from typing import Any

from council.domain.minutes.canonical import digest
from council.models import ProgramYear
from ops.loading.growing.names import mixed
from ops.loading.growing.pouring import Book, next_key, pour, write_lines
from persian.codes import random_code
from persian.digits import localised
from persian.jalali import today
from persian.text import sort_key
from trainings.models import Certificate, Course, CourseFeedback, CourseSession, Enrolment, Learner, SessionAttendance
from trainings.services.certificates import CODE_GROUPS, ISSUED

WEEK = dt.timedelta(days=7)
AT_A_TIME = 100
ORDER = (Learner, Course, CourseSession, Enrolment, SessionAttendance, CourseFeedback, Certificate)  # parents first
TIMES = ("opens_on", "closes_on", "starts_on", "ends_on", "opened_at", "created_at", "changed_at")
ADDRESS = "@sample.example"
PERSON = ["id", "full_name", "email", "added_by_firm_id", "is_sample", "sort_text"]


@dataclass(frozen=True)
class Pattern:
    """A course of the sample that ended, with its related rows; ``people`` are its enrolments."""

    course: Course
    sessions: list[CourseSession]
    people: list[Enrolment]
    attendances: list[SessionAttendance]
    answers: list[CourseFeedback]
    certificates: list[Certificate]

    @property
    def last_day(self) -> Any:
        return self.course.ends_on


class Poured:
    """The rows of many new courses by table, until they are written. ``key()`` gives the next free one."""

    def __init__(self) -> None:
        self.rows: dict[Any, list[tuple]] = {}
        self.keys = {model: next_key(model) for model in ORDER}

    def key(self, model: Any) -> int:
        self.keys[model] += 1
        return self.keys[model] - 1

    def add(self, row: Any, **changed: Any) -> int:
        """Queue a copy of the row with these changes and return its id."""
        model = type(row)
        values = changed | {"id": changed.get("id") or self.key(type(row))}
        line = tuple(values.get(name, getattr(row, name)) for name in columns_of(model))
        self.rows.setdefault(model, []).append(line)
        return values["id"]

    def lines(self) -> Iterator[tuple]:
        """Audit entries for the new courses and certificates."""
        courses = Book(Course, None)
        papers = Book(Certificate, None)
        slug, created = (columns_of(Course).index(name) for name in ("slug", "created_at"))
        for row in self.rows.get(Course, []):
            yield courses.line(row[slug], "", Course.State.CLOSED, row[created])
        code, sha256, issued = (columns_of(Certificate).index(name) for name in ("code", "sha256", "issued_at"))
        for row in self.rows.get(Certificate, []):
            yield papers.line(row[code], "", ISSUED, row[issued], why=row[sha256])

    def write(self) -> None:
        for model in ORDER:
            pour(model, PERSON if model is Learner else columns_of(model), self.rows.pop(model, []))


def columns_of(model: Any) -> list[str]:
    return [column.attname for column in model._meta.concrete_fields]


def grow_enrolments(amount: int) -> None:
    """Add so many enrolments, in courses of the size that the sample has. Each is a person of its own."""
    courses = Course.objects.filter(is_sample=True, state=Course.State.CLOSED).exclude(slug__contains="-sample-")
    patterns = [pattern for pattern in map(pattern_of, courses) if pattern.people]
    weeks = weeks_of_programme()
    if amount <= 0 or not patterns or not weeks:
        return
    people = Learner.objects.filter(is_sample=True).exclude(email__endswith=ADDRESS).order_by("pk")
    names = mixed(list(people.values_list("full_name", flat=True)))
    poured = Poured()
    number = 0
    while amount > 0:
        pattern = patterns[number % len(patterns)]
        week = weeks[number * 7 % len(weeks)]
        number += 1
        called = list(islice(names, len(pattern.people)))
        hold_course(pattern, number, (week - pattern.last_day).days // 7 * WEEK, called, poured)
        amount -= len(pattern.people)
        if number % AT_A_TIME == 0 or amount <= 0:
            write_lines(poured.lines())
            poured.write()


def pattern_of(course: Course) -> Pattern:
    of_people = {"enrolment__course": course}
    return Pattern(
        course,
        list(course.sessions.all()),
        list(course.enrolments.select_related("learner").order_by("number")),
        list(SessionAttendance.objects.filter(**of_people)),
        list(CourseFeedback.objects.filter(**of_people)),
        list(Certificate.objects.valid().filter(**of_people)),
    )


def weeks_of_programme() -> list[dt.date]:
    """The weeks in which a course can have ended."""
    years = list(ProgramYear.objects.order_by("year"))
    if not years:
        return []
    first, last = years[0].start + 10 * WEEK, min(years[-1].end, today())
    return [first + number * WEEK for number in range((last - first).days // 7)]


def hold_course(pattern: Pattern, number: int, moved: dt.timedelta, called: list[str], poured: Poured) -> None:
    """Copy the pattern's course, shifted by whole weeks, with the given learners' names."""
    like: Any = pattern.course
    title = f"{like.title[:150]} {localised(number)}"
    title_en = f"{like.title_en[:150]} {number}" if like.title_en else ""
    times = {name: getattr(like, name) + moved for name in TIMES}
    key = poured.key(Course)
    slug = f"{like.slug[:50]}-sample-{key}"
    poured.add(like, id=key, slug=slug, title=title, title_en=title_en, sort_text=sort_key(title)[:300], **times)
    sessions = {row.pk: poured.add(row, course_id=key, day=row.day + moved) for row in pattern.sessions}
    people = {}
    for row, name in zip(pattern.people, called, strict=True):
        learner = poured.key(Learner)
        times = {"enrolled_at": row.enrolled_at + moved}
        person = learner, name, f"learner-{learner}{ADDRESS}", row.learner.added_by_firm_id, True, sort_key(name)[:300]
        poured.rows.setdefault(Learner, []).append(person)
        times["ended_at"] = row.ended_at and row.ended_at + moved
        people[row.pk] = poured.add(row, course_id=key, learner_id=learner, told_id=None, **times), name
    for seen in pattern.attendances:
        mark = {"session_id": sessions[seen.session_id], "enrolment_id": people[seen.enrolment_id][0]}
        poured.add(seen, recorded_at=seen.recorded_at + moved, **mark)
    for answer in pattern.answers:
        poured.add(answer, enrolment_id=people[answer.enrolment_id][0], at=answer.at + moved)
    for paper in pattern.certificates:
        certify(paper, people[paper.enrolment_id], {"title": title, "title_en": title_en}, moved, poured)


def certify(paper: Any, person: tuple[int, str], titles: dict, moved: dt.timedelta, poured: Poured) -> None:
    code = random_code(CODE_GROUPS)
    payload = paper.payload | {"code": code, "person": person[1], "course": paper.payload["course"] | titles}
    payload |= {name: moved_day(payload[name], moved) for name in ("first_day", "last_day", "issued_on")}
    changed = {"code": code, "payload": payload, "sha256": digest(payload), "issued_at": paper.issued_at + moved}
    poured.add(paper, enrolment_id=person[0], **changed)


def moved_day(text: str, moved: dt.timedelta) -> str:
    return (dt.date.fromisoformat(text) + moved).isoformat()
