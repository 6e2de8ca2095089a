"""Whom the courses of each year reached: counted once after each change, and kept by each process until the next.

People are counted once however many courses they took, so no sum of courses gives it: every enrolment of the year is
read. Each change of a course, an enrolment, a certificate, a firm or a return leaves a line in the book: while the
newest lines stay, so do the counts. What indicators count of other rows, such as jobs, is counted at each look.
"""

from functools import cache
from typing import Any

from django.db import connection
from django.db.models import Count, JSONField, OuterRef, Q, Subquery, Value
from django.db.models.functions import Coalesce, JSONObject

from actionplans.measures import with_live
from actionplans.models import Indicator
from council.models import ProgramYear
from filing.models import StateChange
from members.models import Firm, FirmReturn
from persian.questions import prepared
from reports.json_lists import JSONList
from reports.measures import TRAINED, shown_answers
from trainings.distributions import GRADES, distributions_of
from trainings.models import Certificate, Course, CourseFeedback, Enrolment

Counts = tuple[dict[str, int], dict[int, Any]]  # of the year's people, and of each indicator that the portal counts
RESTS_ON = [Course, Enrolment, Certificate, Firm, FirmReturn]
KEPT_MEASURES = {  # those that rest on nothing else
    "people-trained", "people-completed", "certificates", "firms-reached", "pass-share", "satisfaction", "active-firms",
    "jobs",
}  # fmt: skip
OPINIONS = "opinions"
_kept: dict[Any, Any] = {}  # by the newest lines, and what was counted under them


def people_counts(years: list[Any]) -> dict[int, Counts]:
    """The counts by key of the year, for rows of ``counted_years``. One query while nothing changed, else two; one more
    where an indicator counts what is not kept.

    What a transaction reads may still be taken back, so it is not kept.
    """
    if connection.in_atomic_block:
        return count_people(years)
    mark, wanted = newest_lines(), {(year.pk, year.start, year.end, measures_of(year)): year for year in years}
    found = {key: _kept[mark, key] for key in wanted if (mark, key) in _kept}
    if len(found) < len(wanted):
        fresh = count_people([year for key, year in wanted.items() if key not in found])
        found |= {key: fresh[key[0]] for key in wanted if key not in found}
        for old in [old for old in list(_kept) if old[0] != mark]:
            _kept.pop(old, None)
        _kept.update({(mark, key): counts for key, counts in found.items()})
    others = frozenset(pair for *_year, measures in wanted for pair in measures if pair[1] not in KEPT_MEASURES)
    now = dict(counted_now(others)) if others else {}
    return {key[0]: (people, live | now) for key, (people, live) in found.items()}


@prepared
def counted_now(measures: frozenset[tuple[int, str]]) -> Any:
    """(key, count) of these indicators."""
    keys, counting = zip(*measures, strict=True)
    return with_live(Indicator.objects.filter(pk__in=keys).order_by(), only=counting).values_list("pk", "live")


def measures_of(year: Any) -> frozenset[tuple[int, str]]:
    """Which of its indicators count what."""
    return frozenset((row["pk"], row["measure"]) for row in year.counted or [])


def year_opinions(year: Any, courses: Any) -> dict[str, Any]:
    """What learners thought of the courses of a year, summed by kind. Kept as the counts are; one query."""
    if connection.in_atomic_block:
        return distributions_of(courses.order_by())
    key = newest_lines(), (OPINIONS, year.pk, year.start, year.end)
    if key not in _kept:
        _kept[key] = distributions_of(courses.order_by())
    return _kept[key]


def newest_lines() -> tuple[Any, ...]:
    """What tells that something was written since: the newest line about each kind, the newest answer. One query."""
    return next(iter(marking_lines()), ())


@prepared
def marking_lines() -> Any:
    # A stretch of one kind, in the order of the index: for an equal kind PostgreSQL reads the whole book backwards.
    lines = StateChange.objects.order_by("model", "-pk").values("sha256")
    marks: dict[str, Any] = {
        f"line_{place}": lines.filter(model__range=(model._meta.label_lower,) * 2)
        for place, model in enumerate(RESTS_ON)
    }
    marks["answer"] = CourseFeedback.objects.order_by("-pk").values("pk")
    years = ProgramYear.objects.annotate(**{name: Subquery(rows[:1]) for name, rows in marks.items()})
    return years.order_by("pk").values_list(*marks)[:1]


def count_people(years: list[Any]) -> dict[int, Counts]:
    """Every enrolment of these years is read. One query."""
    rows = counted_people().filter(pk__in=[year.pk for year in years])
    found = {}
    for row in rows.values("pk", "of_courses", "of_people", "of_papers", "of_answers", "live"):
        counts = row["of_courses"] | row["of_people"] | row["of_papers"] | row["of_answers"]
        found[row["pk"]] = counts, {one["pk"]: one["live"] for one in row["live"] or []}
    return found


@cache
def counted_people() -> Any:
    """The years with whom they reached: put together once a process, which takes longer than the answer."""
    last_days = {"ends_on__gte": OuterRef("start"), "ends_on__lte": OuterRef("end")}
    ended = {f"course__{name}": value for name, value in last_days.items()} | {"course__state": Course.State.CLOSED}
    came = Enrolment.objects.filter(state__in=TRAINED, **ended)
    answers = shown_answers().filter(**{f"enrolment__{name}": value for name, value in ended.items()})
    indicators = Indicator.objects.filter(plan__year=OuterRef("pk"), plan__approved_by__isnull=False).exclude(
        measure=""
    )
    live = (
        with_live(indicators.order_by()).values("plan__year").annotate(rows=JSONList(JSONObject(pk="pk", live="live")))
    )
    return ProgramYear.objects.order_by().annotate(
        of_courses=one_row(
            Course.objects.filter(state=Course.State.CLOSED, **last_days),
            courses=Count("pk"),
            sample_courses=Count("pk", filter=Q(is_sample=True)),
        ),
        of_people=one_row(
            came,
            trained=Count("learner", distinct=True),
            completed=Count("learner", distinct=True, filter=Q(state=Enrolment.State.COMPLETED)),
            firms_taught=Count("firm", distinct=True),
        ),
        of_papers=one_row(came.filter(certificates__revoked_at=None), certified=Count("certificates")),
        of_answers=one_row(answers, **{f"grade_{grade}": Count("pk", filter=Q(overall=grade)) for grade in GRADES}),
        live=Subquery(live.values("rows"), output_field=JSONField()),
    )


def one_row(rows: Any, **counts: Any) -> Coalesce:
    """Several counts of the same rows, which are read once for all of them; zeros where there is none."""
    found = rows.order_by().annotate(all=Value(1)).values("all").annotate(counts=JSONObject(**counts)).values("counts")
    return Coalesce(Subquery(found), Value(dict.fromkeys(counts, 0), JSONField()), output_field=JSONField())
