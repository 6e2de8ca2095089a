"""What waits among the cases; each number leads to exactly that list."""

from django.db.models import Count, Window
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
    has_any = ProcurementCase.objects.in_state(state).exists()  # far cheaper to compose than who may see them
    return WaitingItem(count_for(user, state) if has_any else 0, title, cases_in(state), hint, kind=Kind.PERSON)


def count_for(user, state):
    """Zero while every case is the user's own, and so left to a colleague. One query."""
    cases = ProcurementCase.objects.visible_to(user).in_state(state).annotate(total=Window(Count("pk")))
    rows = cases.select_related("firm").iterator(20)
    return next((case.total for case in rows if may_handle(case, user, PERMISSIONS[state])), 0)


def cases_in(state):
    return f"{reverse('admin:market_procurementcase_changelist')}?{urlencode({'state__exact': state})}"


def running_year_panel(_subject, _user):
    """A card of the dashboard that only seat holders can open. One query."""
    if (counts := running_year()) is None:
        return None
    return {"template": "market/cases/running_year.html", "context": {"counts": counts, "is_sample": counts.is_sample}}
