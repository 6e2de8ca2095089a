"""Notifications to lead institutions: dismissed reports and the monthly reminder."""

import datetime as dt
from collections import Counter, defaultdict
from typing import Any

from django.contrib.auth import get_user_model
from django.utils.translation import gettext_lazy

from actionplans.domain.awaited import awaiting_word
from actionplans.models import LeadReport
from actionplans.notifications.message_kinds import MONTHLY_REQUEST, PASSED_OVER
from council.domain.addresses import absolute_lazy
from council.models import InstitutionAgent, Seat
from persian.jalali import month_bounds, month_name, to_jalali, today
from post.models import Message
from post.outcome import best_address
from post.services import letter, send_letter, written
from post.tasks.failed_jobs import write_letters

JOB = "reports of lead institutions"
LAST_DAYS = 5  # reminders go out in the month's last days


def can_be_written_to(person: Any) -> bool:
    """Not people of the sample: their addresses are invented."""
    return bool(person.get_username() and person.is_active and not person.is_sample)


def greeting(person: Any) -> dict[str, Any]:
    return {"person": person.full_name, "link": absolute_lazy("actionplans:own")}


def tell_passed_over(report: LeadReport) -> None:
    """Send the facilitator's reply to the report's author."""
    tell_author(report, "passed_over", gettext_lazy("Not included in the progress report: %(activity)s"))


def tell_reconsidered(report: LeadReport) -> None:
    tell_author(report, "reconsidered", gettext_lazy("Your update is being reconsidered: %(activity)s"))


def tell_author(report: LeadReport, template: str, subject: Any) -> None:
    person = report.sent_by
    if can_be_written_to(person):
        send_letter(
            best_address([person.email, person.mobile]),
            f"actionplans/email/{template}",
            greeting(person) | {"report": report, "activity": report.subject},
            subject=subject,
            language=person.language,
            key=f"lead-report/{report.pk}/{report.row_version}",
            kind=PASSED_OVER,
            about=report,
            owner=person,
        )


def is_reminder_day(day: dt.date) -> bool:
    _first, last = month_bounds(*to_jalali(day)[:2])
    return (last - day).days < LAST_DAYS


def ask_for_reports() -> None:
    """Scheduled job for the last days of a Jalali month; no query on other days.

    Reminds each person whose institution has not reported on all its running activities this month.
    """
    day = today()
    year, month, _day = to_jalali(day)
    first, _last = month_bounds(year, month)
    if not is_reminder_day(day):
        return
    counts = people_to_ask(day, since=first)
    keys = {f"lead-month/{year}-{month:02}/{pk}": pk for pk in counts}
    there = written(keys)
    missing = {pk: key for key, pk in keys.items() if key not in there}
    people = get_user_model().objects.filter(pk__in=missing).order_by("pk")
    write_letters(JOB, people, lambda person: monthly(person, missing[person.pk], counts[person.pk], month))


def people_to_ask(day: dt.date, *, since: dt.date) -> Counter[int]:
    """The number of activities awaiting a report, by user id. At most three queries."""
    by_institution = Counter(awaiting_word(day, since=since).order_by().values_list("plan__lead", flat=True))
    if not by_institution:
        return Counter()
    people = defaultdict(set)
    agents = InstitutionAgent.objects.current().values_list("user", "institution")
    seats = Seat.objects.in_force(day).filter(user__isnull=False).values_list("user", "institution")
    for rows in (agents, seats):
        for person, institution in rows.filter(institution__in=list(by_institution)):
            people[person].add(institution)
    return Counter({person: sum(by_institution[one] for one in theirs) for person, theirs in people.items()})


def monthly(person: Any, key: str, count: int, month: int) -> Message | None:
    """The reminder; None for users who are unreachable or record all progress themselves."""
    if person.has_perm("actionplans.record_progress") or not can_be_written_to(person):
        return None
    return letter(
        best_address([person.email, person.mobile]),
        "actionplans/email/lead_month",
        greeting(person) | {"count": count, "month": lambda: month_name(month)},
        subject=gettext_lazy("Progress update on your institution’s activities: %(month)s"),
        language=person.language,
        key=key,
        kind=MONTHLY_REQUEST,
        facts={"month": month},
        owner=person,
    )
