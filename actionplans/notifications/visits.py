"""When the supervisor's next visit is due: every two months while the year runs, by the rule of the source.

The desk reminds of it, and the clock sends one mail for each two months that pass without a visit.
The rule is the state programme's, so the reminders stop at the handover.
"""

from urllib.parse import urljoin

from django.conf import settings
from django.contrib.auth import get_user_model
from django.db.models import Max
from django.urls import reverse
from django.utils import translation
from django.utils.http import urlencode

from accounts.domain import roles
from accounts.registries.waiting import Kind, WaitingItem
from actionplans.domain.visit_schedule import EVERY, counted_from, first_day, last_visit, missed_since, months_after
from actionplans.domain.working_years import running_years
from actionplans.notifications.message_kinds import REMINDED, VISIT_DUE
from core import governance
from core.governance import gettext as _
from persian.digits import localised
from persian.jalali import format_day, today
from post.services import send_later
from post.tasks.failed_jobs import do_each


def next_due(year):
    return months_after(counted_from(year), EVERY)


def overdue_since(year):
    """The newest day on which another two months had passed without a visit; None also without a supervisor."""
    missed = missed_since(year)
    supervisors = get_user_model().objects.filter(is_active=True, groups__name=roles.SUPERVISOR)
    return missed[-1] if missed and supervisors.exists() else None


def waiting_items(user):
    """The dashboard's task for whoever records visits, for each running year in which one is due."""
    if not user.has_perm("actionplans.record_visit") or governance.handed_over_on():
        return []
    years = running_years()
    due = [year for year in reversed(years) if overdue_since(year)]
    return [
        WaitingItem(
            int(year in due),
            _("Supervision visit due"),
            visits_url(year, may_record=True),
            hint(year, last_visit(year) if year else None),
            kind=Kind.LATE,
        )
        for year in due or years[:1] or [None]
    ]


def visits_url(year, may_record):
    name = "admin:actionplans_visit_record" if may_record else "admin:actionplans_supervisionvisit_changelist"
    return reverse(name) + (f"?{urlencode({'year': year.year})}" if year else "")


def hint(year, last):
    if year is None:
        return _("The supervisor visits the plans every two months during the year.")
    if last is None:
        text = _("There have been no visits since the year started on %(day)s.")
        if first_day(year) > year.start:
            text = _("There have been no visits since the year was approved on %(day)s.")
        return text % {"day": format_day(first_day(year))}
    return _("The last visit was on %(day)s.") % {"day": format_day(last.visited_on)}


def remind_of_visits():
    """One mail to each supervisor and facilitator for each two months without a visit; safe to run every minute."""
    for year in running_years():
        due_on = overdue_since(year) if today() <= year.end else None
        if due_on is not None and not governance.handed_over_on():
            remind_of_visit(year, due_on)


def remind_of_visit(year, due_on):
    people = get_user_model().objects.filter(is_active=True, email__isnull=False, groups__name__in=REMINDED)
    do_each("visits", people.distinct().order_by("pk"), lambda person: remind(person, year, due_on))


def remind(person, year, due_on):
    """In the person's language. The key names the period, so that nobody is reminded of it twice."""
    last = last_visit(year)
    with translation.override(person.language):
        link = urljoin(settings.SITE_URL, visits_url(year, person.has_perm("actionplans.record_visit")))
        text = _(
            "%(hint)s As of %(day)s, another two months of %(year)s had passed without a supervision visit.\n\nThe "
            "supervisor can record a visit here:\n%(link)s"
        )
        words = {"hint": hint(year, last), "day": format_day(due_on), "year": localised(year.year), "link": link}
        send_later(
            channel="mail",
            to=person.email,
            subject=_("A supervision visit is due"),
            body=text % words,
            key=f"visit-due/{year.year}/{due_on.isoformat()}/{person.pk}",
            language=person.language,
            kind=VISIT_DUE,
            about=year,
            facts={"newest_visit": year.visits(manager="ever").aggregate(last=Max("pk"))["last"] or 0},
            owner=person,
        )
