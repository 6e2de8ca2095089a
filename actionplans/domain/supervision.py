"""Whether the cluster has anybody to verify its reports."""

from django.db.models import Q

from accounts.domain import roles
from accounts.models import User
from actionplans.models import Verification
from core.governance import gettext as _
from core.governance import pgettext
from council.models import Seat
from filing.models import StateChange


def ever_had_supervisor() -> bool:
    """Taking the role away, or closing the account, must not lift the check."""
    traces = (
        User.objects.filter(groups__name=roles.SUPERVISOR),
        StateChange.objects.filter(Q(new=roles.SUPERVISOR) | Q(old=roles.SUPERVISOR), model=User._meta.label_lower),
        Seat.history.filter(role=Seat.Role.SUPERVISOR, is_sample=False),
        Verification.objects.filter(is_undo=False, by__is_sample=False, by__is_superuser=False),
    )
    return any(rows.exists() for rows in traces)


def unverified_label() -> str:
    """What stands beside a report without a verdict."""
    return str(_("awaiting the supervisor") if ever_had_supervisor() else pgettext("status of a plan", "Not verified"))
