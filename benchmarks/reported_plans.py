"""Approved plans that were reported and paid month by month."""

from decimal import Decimal

from accounts.models import User
from council.models import Decision, ProgramYear
from persian.jalali import month_bounds
from tests.support import build


def add_plans(
    year: ProgramYear, count: int, *, months: int, decision: Decision, clerk: User, sentences: int = 1
) -> None:
    """Each has four activities and two indicators. Every third plan is late. ``sentences``: of each report."""
    for _plan in range(count):
        plan = build.plan(year=year, weight=Decimal(1))
        activities = [build.activity(plan, weight=Decimal(25), finish=year.end.replace(day=1)) for _step in range(4)]
        indicators = [build.indicator(plan) for _step in range(2)]
        build.approve(plan, decision)
        line = build.funding(plan, approved=10**9, institution=build.institution("parks"), decision=decision)
        pace = 9 if plan.number % 3 else 5
        for month in range(1, months + 1):
            _first, last = month_bounds(year.year, month)
            build.payment(line, paid_on=last, by=clerk)
            for activity in activities:
                text = f"جلسه {month} درباره {activity.title} از {plan.title} با مدیران واحدها برگزار شد."
                build.entry(activity, Decimal(month * pace), last, by=clerk, narrative=" ".join([text] * sentences))
            for indicator in indicators:
                build.reading(indicator, Decimal(month * plan.number), last, by=clerk)
