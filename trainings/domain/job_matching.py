"""Match vacancies to learners who opted in and completed a relevant course."""

from typing import Any

from django.db.models import Q, QuerySet

from members.domain.capability_tree import relatives
from trainings.models import Enrolment, Learner, Vacancy


def fitting_learners(vacancy: Vacancy) -> QuerySet[Any]:
    """A course matches by its capabilities; one without any matches everything. Runs one query and returns another."""
    wanted = relatives(Vacancy.objects.filter(pk=vacancy.pk))
    fits = Q(course__capabilities__in=wanted) | Q(course__capabilities=None)
    completed = Enrolment.objects.filter(fits, state=Enrolment.State.COMPLETED)
    return Learner.objects.filter(wants_jobs=True, is_sample=False, pk__in=completed.values("learner"))


def courses_of(contacts: set[str]) -> dict[str, list[str]]:
    """What was completed under each of these addresses, as the titles of the courses. One query."""
    known = Q(learner__email__in=contacts) | Q(learner__mobile__in=contacts)
    rows = Enrolment.objects.filter(known, state=Enrolment.State.COMPLETED).select_related("learner", "course")
    found: dict[str, list[str]] = {}
    for row in rows.order_by("-course__ends_on", "pk"):
        for contact in contacts & {row.learner.email, row.learner.mobile}:
            found.setdefault(contact, []).append(str(row.course))
    return found
