"""What a process keeps of closed courses: always what the database counts, and only what changed is read."""

import random
from decimal import Decimal
from itertools import product

import pytest
from django.contrib.auth.models import AnonymousUser
from django.db import transaction

from actionplans.models import Indicator
from actionplans.registries.measures import with_live
from filing.models import StateChange
from members.services.returns import close_round, file_return
from reports.domain.measures import MEASURES, TRAINED
from reports.domain.reading import courses_kept, people_counts
from reports.domain.reading.reading import ended_courses, read_years
from tests.members import build_firms
from tests.reports.build_courses import answer, certificate, ended
from tests.reports.build_year import day, small_year
from tests.support import build
from tests.trainings import build_trainings as make
from trainings.domain.distributions import Kind, read_distributions, summed
from trainings.models import Certificate, Course, CourseFeedback, Enrolment, SessionAttendance
from trainings.services.certificates import issue_batch, revoke_certificate
from trainings.services.courses import close_course
from trainings.services.feedback import publish_due_feedback
from trainings.services.results import correct_result

pytestmark = pytest.mark.django_db
SEEDS = range(2)


@pytest.fixture
def reads(monkeypatch):
    """As in a process that serves pages: what a test writes counts as written for good. Gives what was read."""
    asked, before = [], courses_kept.courses_by_key

    def spy(rows):
        assert people_counts.KEPT.lock.locked()  # the threads of a process share what is kept
        found = before(rows)
        asked.append(set(found))
        return found

    monkeypatch.setattr(courses_kept, "may_be_taken_back", lambda: False)
    monkeypatch.setattr(courses_kept, "courses_by_key", spy)
    monkeypatch.setattr(people_counts, "KEPT", courses_kept.KeptCourses())
    return asked


@pytest.fixture
def year():
    return small_year()


@pytest.fixture
def by():
    return build.user(is_superuser=True)


def shown():
    (year,) = read_years(AnonymousUser(), counted=True)
    return year


def held(plan, by, people=None, last=None):
    """A course that is ended now; ``people``: (learner, firm, how many of its two sessions they were in)."""
    course = ended(plan, last or day(4, 20), 2, state=Course.State.RUNNING)
    sessions = list(course.sessions.all())
    for learner, firm, came in people or [(None, None, 2), (None, None, 2)]:
        place = make.enrolment(course, learner, firm=firm)
        SessionAttendance.objects.bulk_create(
            SessionAttendance(session=session, enrolment=place, is_present=number < came, recorded_by=by)
            for number, session in enumerate(sessions)
        )
    return close_course(course=course, by=by)


def issue(course, by):
    return [paper for paper, _is_new in issue_batch(list(course.enrolments.values_list("pk", flat=True)), by=by)]


def counted_by_database(year):
    courses = ended_courses(year)
    came = Enrolment.objects.filter(course__in=courses, state__in=TRAINED)
    counts = {
        "courses": courses.count(),
        "trained": len({row.learner_id for row in came}),
        "completed": len({row.learner_id for row in came if row.state == Enrolment.State.COMPLETED}),
        "firms_taught": len({row.firm_id for row in came} - {None}),
        "certified": Certificate.objects.valid().filter(enrolment__in=came).count(),
    }
    return counts, {kind: summed(kind, rows.values()) for kind, rows in read_distributions(courses).items()}


def test_corrected_result_reaches_the_cache(reads, year, by):
    course = held(None, by, [(None, None, 0)])
    assert people_counts.KEPT.of([shown()])[0].completed == 0

    correct_result(
        enrolment=course.enrolments.get(), attended={one.pk for one in course.sessions.all()}, why="Sheet", by=by
    )

    assert people_counts.KEPT.of([shown()])[0].completed == 1


def ask(course, chance):
    for place in course.enrolments.filter(state__in=TRAINED, feedback=None)[: chance.randint(3, 7)]:
        answer(place, chance.randint(1, 5))
        told = {"use": chance.choice(CourseFeedback.Use.values), "effect": "job"}
        CourseFeedback.objects.create(enrolment=place, kind=Kind.FOLLOW_UP, **told)


def revoke(course, by):
    for paper in Certificate.objects.valid().filter(enrolment__course=course)[:2]:
        revoke_certificate(certificate=paper, by=by, why="خطا")


@pytest.mark.parametrize("seed", SEEDS)
def test_what_is_kept_is_what_the_database_counts(seed, reads, year, by, monkeypatch):
    chance = random.Random(seed)  # noqa: S311  (the same cases at every run, and no secret)
    firms, learners = [None, build_firms.firm(), build_firms.firm()], [make.learner() for _ in range(12)]
    for plan, measure in product((year.one, year.two), MEASURES):
        build.indicator(plan, measure=measure.key)
    plans = [year.one, year.two, None, year.one, year.one, year.one]
    days = [day(1, 1), day(12, 30), day(6, 31), day(12, 29, 1402), day(1, 1, 1404), day(7, 1)]
    courses, whole, before = [], [], courses_kept.every_course
    monkeypatch.setattr(courses_kept, "every_course", lambda: whole.append(1) or before())

    for plan, last in zip(plans, days, strict=True):
        people = [(one, chance.choice(firms), chance.choice([0, 1, 2, 2, 2])) for one in chance.sample(learners, 9)]
        courses.append(held(plan, by, people, last))
        for change, given in chance.sample([(ask, chance), (ask, chance), (issue, by), (revoke, by)], 4):
            change(chance.choice(courses), given)
            kept = shown()
            counts, opinions = counted_by_database(kept)
            assert {name: getattr(kept, name) for name in counts} == counts
            assert kept.reach.opinions == opinions

    live = with_live(Indicator.objects.exclude(measure="")).values_list("pk", "live")
    assert {row["pk"]: row["live"] for row in kept.counted} == dict(live)
    assert all([*counts.values(), *opinions.values()])
    assert len(whole) == 1


def test_only_the_course_that_changed_is_read(reads, year, by, django_assert_num_queries):
    first, second = held(year.one, by), held(year.one, by)
    shown()
    with django_assert_num_queries(2):
        shown()
    make.enrolment(make.course())
    build_firms.firm()
    shown()
    answer(first.enrolments.first(), 5)
    shown()
    paper, _other = issue(second, by)
    shown()
    third = held(year.two, by)
    shown()
    revoke_certificate(certificate=paper, by=by, why="خطا")

    assert (shown().certified, shown().trained) == (1, 6)
    assert reads == [{first.pk, second.pk}, {first.pk}, {second.pk}, {third.pk}, {second.pk}]


def test_an_answer_that_was_overtaken_counts(reads, year, by):
    """On PostgreSQL the transaction that took the lower id may be the later one."""
    answers = [answer(place, 4) for place in held(year.one, by, [(None, None, 2)] * 6).enrolments.all()]
    CourseFeedback.objects.filter(pk=answers[0].pk).delete()
    assert shown().grade_4 == 5

    answers[0].save(force_insert=True)

    assert shown().grade_4 == 6


def test_a_certificate_that_was_overtaken_counts(reads, year, by):
    late, early = held(year.one, by), held(year.one, by)
    issue(late, by)
    lines, papers = list(courses_kept.lines_about(Certificate)), list(Certificate.objects.all())
    issue(early, by)
    StateChange.objects.filter(pk__in=[line.pk for line in lines]).erase_sample()
    Certificate.objects.filter(enrolment__course=late).delete()
    assert shown().certified == 2

    StateChange.objects.bulk_create(lines)
    Certificate.objects.bulk_create(papers)

    assert shown().certified == 4


def test_a_course_that_is_removed_counts_no_more(reads, year):
    """Removing the sample writes no line about its courses."""
    gone = ended(year.one, day(4, 20), 1, is_sample=True)
    assert (shown().courses, shown().sample_courses) == (1, 1)

    gone.delete()

    assert (shown().courses, shown().sample_courses) == (0, 0)


def test_after_a_restore_the_same_ids_are_other_rows(reads, year, by):
    courses = [held(plan, by, [(None, None, 2)] * 6) for plan in (year.one, year.two)]
    first, second = ([answer(place, 4) for place in course.enrolments.all()[:5]] for course in courses)
    newest = answer(courses[0].enrolments.last(), 1)
    assert shown().grade_1 == 1

    CourseFeedback.objects.filter(pk=newest.pk).delete()
    CourseFeedback.objects.filter(pk=answer(courses[1].enrolments.last(), 2).pk).update(id=newest.pk)

    assert (shown().grade_1, shown().grade_2, shown().grade_4) == (0, 1, len(first + second))


@pytest.mark.parametrize("model", [Course, Certificate])
def test_after_a_restore_the_same_line_of_the_book_says_something_else(model, reads, year, by):
    course = held(year.one, by)
    issue(course, by)
    assert shown().completed == 2
    line = courses_kept.lines_about(model).first()

    StateChange.objects.filter(pk=line.pk).erase_sample()
    line.sha256 = "0" * 64
    line.save(force_insert=True)
    course.enrolments.update(state=Enrolment.State.FAILED)

    assert shown().completed == 0


def test_what_a_transaction_reads_is_not_kept(year, monkeypatch):
    monkeypatch.setattr(people_counts, "KEPT", courses_kept.KeptCourses())
    place = make.enrolment(ended(year.one, day(4, 20), 1), state=Enrolment.State.COMPLETED)
    with transaction.atomic():
        certificate(place)
        assert shown().certified == 1
        transaction.set_rollback(True)

    assert shown().certified == 0


def test_a_year_whose_days_change_counts_other_courses(reads, year):
    ended(year.one, day(12, 20), 1)
    assert shown().courses == 1

    type(year.one.year).objects.update(end=day(12, 19))

    assert shown().courses == 0


def test_jobs_come_from_the_sums_of_the_returns_and_wait_for_closing(year, staff, django_assert_num_queries):
    build.indicator(year.one, measure="jobs")
    assert shown().counted[0]["live"] is None
    called, counts = build_firms.return_round(year.one.year), []
    for people in (5, 8, 20, 30, 40):
        figures = build_firms.figures(people, women=0, graduates=0)
        file_return(firm=build_firms.firm(), return_round=called, figures=figures, by=staff)
        if people == 40:
            close_round(return_round=called, by=staff)
        with django_assert_num_queries(2):
            counts.append(shown().counted[0]["live"])

    assert counts == [None, None, None, None, 103]
    assert with_live(Indicator.objects.filter(measure="jobs")).get().live == 103


def test_published_feedback_reaches_cached_sums(reads, year, by):
    for place in held(year.one, by, [(None, None, 2)] * 5).enrolments.all():
        answer(place, 4)
    Enrolment.objects.update(ended_at="2024-07-10T12:00Z")
    CourseFeedback.objects.update(is_withheld=True)
    assert shown().grade_4 == 0

    publish_due_feedback()

    assert shown().grade_4 == 5


def test_half_a_hundredth_of_a_percent_is_rounded_up_as_the_databases_do():
    assert people_counts.percent(1, 32) == Decimal("3.13")
