"""What waits among the cases; each number leads to exactly that list."""

from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext as _

from accounts.registries.waiting import Kind, WaitingItem
from market.domain.cases.counts import running_year
from market.models import ProcurementCase
from market.services.cases import may_handle

State = ProcurementCase.State
PERMISSIONS = {State.SUBMITTED: "market.check_case", State.CHECKED: "market.decide_case"}


def waiting_items(user):
    """The queues of this room, for who checks and who decides."""
    items = []
    if user.has_perm(PERMISSIONS[State.SUBMITTED]):
        items.append(
            item(
                user,
                State.SUBMITTED,
                _("Reported purchases to review"),
                _("Reports from firms and unions appear here."),
            )
        )
    if user.has_perm(PERMISSIONS[State.CHECKED]):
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
    """No task while every case is the user's own, and so left to a colleague."""
    cases = ProcurementCase.objects.visible_to(user).in_state(state)
    can_act = any(may_handle(case, user, PERMISSIONS[state]) for case in cases.select_related("firm").iterator(20))
    count = cases.count() if can_act else 0
    return WaitingItem(count, title, cases_in(state), hint, kind=Kind.PERSON)


def cases_in(state):
    return f"{reverse('admin:market_procurementcase_changelist')}?{urlencode({'state__exact': state})}"


def running_year_panel(_subject, _user):
    """A card of the dashboard that only seat holders can open. One query."""
    if (counts := running_year()) is None:
        return None
    return {"template": "market/cases/running_year.html", "context": {"counts": counts, "is_sample": counts.is_sample}}
