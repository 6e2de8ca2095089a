"""Totals of networks' joint actions, bids and purchases.

Bidders are confidential, so no figure names a network, firm or request.
"""

from typing import Any

from django.db.models import Q
from django.utils.translation import gettext as _

from market.models import NeedAnswer
from members.models import Network
from notices.models import Notice

CHOSEN = NeedAnswer.State.CHOSEN


def within(name: str, first: Any, last: Any, **more: Any) -> Q:
    """Filter the date field ``name`` to the period, inclusive."""
    return Q(**{f"{name}__gte": first, f"{name}__lte": last}, **more)


def active(first: Any, last: Any) -> Any:
    """Business networks that did something together. A joint bid counts on the day its request was decided."""
    answered = {
        "joint_answers__confirmed_at__isnull": False,
        "joint_answers__former_member": False,
        "joint_answers__answer__former_member": False,
        "joint_answers__answer__state__in": [CHOSEN, "not_chosen"],
    }
    return Network.objects.filter(
        within("actions__done_on", first, last)
        | within("joint_answers__answer__need__decided_on", first, last, **answered)
        | within("notices__bought_on", first, last),
        kind=Network.Kind.BUSINESS,
    )


def won(first: Any, last: Any) -> Any:
    """Joint answers that a buyer chose, of at least two firms that were members then."""
    members = {"former_member": False, "partners__former_member": False}
    joint = {"partners__confirmed_at__isnull": False, "state": CHOSEN, **members}
    return NeedAnswer.objects.filter(within("need__decided_on", first, last, **joint))


def bought(first: Any, last: Any) -> Any:
    """Purchases that members made together."""
    return Notice.objects.filter(within("bought_on", first, last))


def of_contracts(_plan: Any, first: Any, last: Any) -> tuple[list[str], list[list[Any]]]:
    offers = won(first, last).distinct().count()
    purchases = bought(first, last).count()
    return [_("Kind"), _("Contracts")], [[_("Joint bids"), offers], [_("Joint purchases"), purchases]]


def of_networks(_plan: Any, first: Any, last: Any) -> tuple[list[str], list[list[Any]]]:
    return [_("Networks")], [[active(first, last).distinct().count()]]
