"""What waits of the yearly returns: firms that are past the last day, and a programme year without a round."""

from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.registries.waiting import Kind, WaitingItem
from members.models import ReturnRound
from members.notifications.returns import is_rung, late_firms
from members.services.survey_closing import closing_day
from persian.digits import localised
from persian.jalali import format_day, today


def waiting_items(user):
    """Late firms of the newest open survey, and surveys about to close, for who runs it. Two queries."""
    if not user.has_perm("members.open_returnround"):
        return []
    surveys = list(ReturnRound.objects.open().select_related("year").order_by("-year__year"))
    return late_items(surveys[0] if surveys else None) + [closing_item(one) for one in surveys if one.warned_on]


def closing_item(survey):
    facts = {"year": localised(survey.year.year), "day": format_day(closing_day(survey))}
    title = _("The %(year)s survey closes automatically on %(day)s") % facts
    url = reverse("admin:members_returnround_change", args=[survey.pk])
    return WaitingItem(1, title, url, _("Enter any remaining responses, or change the deadline."), kind=Kind.LATE)


def late_items(newest):
    title = _("Overdue survey responses")
    if newest is None:
        url = reverse("admin:members_returnround_changelist")
        return [WaitingItem(0, title, url, _("No annual survey is open."))]
    url = reverse("admin:members_returnround_change", args=[newest.pk])
    words = {"year": localised(newest.year.year), "day": format_day(newest.due_on)}
    if newest.due_on >= today():
        return [WaitingItem(0, title, url, _("Responses to the %(year)s survey are due on %(day)s.") % words)]
    late = late_firms(newest).count()
    hint = _("Responses to the %(year)s survey were due on %(day)s.") % words
    if late and is_rung(newest):
        hint = (
            _(
                "Responses to the %(year)s survey were due on %(day)s. No more reminders will be sent, so please call "
                "the firms."
            )
            % words
        )
    return [WaitingItem(late, title, url, hint, kind=Kind.LATE)]
