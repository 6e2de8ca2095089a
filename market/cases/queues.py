"""What waits among the cases; each number leads to exactly that list."""

from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext as _

from accounts.waiting import Kind, WaitingItem
from market.cases.counts import running_year
from market.models import ProcurementCase

State = ProcurementCase.State


def waiting_items(user):
    """The queues of this room, for who checks and who decides. A query each."""
    items = []
    if user.has_perm("market.check_case"):
        items.append(
            item(
                user,
                State.SUBMITTED,
                _("Reported purchases to review"),
                _("Reports from firms and unions appear here."),
            )
        )
    if user.has_perm("market.decide_case"):
        items.append(
            item(
                user,
                State.CHECKED,
                _("Reviewed purchases to count or reject"),
                _("The reporter is waiting for a reply."),
            )
        )
    return items


def item(user, state, title, hint):
    count = ProcurementCase.objects.visible_to(user).in_state(state).count()
    return WaitingItem(count, title, cases_in(state), hint, kind=Kind.PERSON)


def cases_in(state):
    return f"{reverse('admin:market_procurementcase_changelist')}?{urlencode({'state__exact': state})}"


def running_year_panel(_subject, _user):
    """A card of the dashboard that only seat holders can open. One query."""
    if (counts := running_year()) is None:
        return None
    return {"template": "market/cases/running_year.html", "context": {"counts": counts, "is_sample": counts.is_sample}}
