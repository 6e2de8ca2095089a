"""A plan counts only the courses that end in its year, so a course cannot be given another year's plan."""

import datetime as dt
from typing import Any

from django.contrib import messages
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext as _

from actionplans.models import ActionPlan
from persian.digits import localised
from trainings.models import Course
from trainings.services.courses import drop_plan_of_other_year


def plans_offered(course: Course) -> QuerySet[ActionPlan]:
    """Those of the year of its last day, and its present one. While it has no dates, those of any year."""
    plans = ActionPlan.objects.select_related("year")
    if course.ends_on is None:
        return plans
    is_of_its_year = Q(year__start__lte=course.ends_on, year__end__gte=course.ends_on)
    return plans.filter(is_of_its_year | Q(pk=course.plan_id))


def is_of_other_year(plan: Any, last_day: dt.date | None) -> bool:
    return bool(plan and last_day and not plan.year.start <= last_day <= plan.year.end)


def follow_new_dates(request: HttpRequest, course: Course) -> None:
    """Call it after the sessions changed. A course that moved into another year loses its plan."""
    if plan := drop_plan_of_other_year(course=course, by=request.user):
        text = _(
            "The course does not end in %(year)s, so it no longer belongs to the action plan “%(plan)s”. "
            "Edit the course to choose a plan of its own year."
        )
        messages.info(request, text % {"year": localised(plan.year.year), "plan": plan})
