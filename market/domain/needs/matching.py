"""Which firms can supply a need, by the capabilities of both: a firm's needs are found as a need's firms are."""

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.registries.waiting import Desk, Kind, WaitingItem
from council.models import InstitutionAgent
from market.models import Need
from market.models.need import POST
from members.domain.capability_tree import relatives
from members.models import Firm


def matching_firms(need):
    """Active firms that can supply what is asked for. A query and the one that is returned."""
    asked = relatives(Need.capabilities.through.objects.filter(need=need))
    return Firm.objects.active().filter(capabilities__in=asked).distinct()


def matching_needs(firm):
    """Needs that are open now and that the firm can supply, the soonest deadline first. As ``matching_firms``."""
    able = relatives(Firm.capabilities.through.objects.filter(firm=firm))
    needs = Need.objects.open_at(timezone.now()).filter(capabilities__in=able)
    return needs.distinct().order_by("deadline", "pk")


def waiting_items(user):
    """Needs past their deadline of which nobody said what came of them, for who posts for buyers. One query."""
    if not user.has_perm(POST):
        return []
    url = reverse("admin:market_need_changelist") + "?waits=outcome"
    count = Need.objects.without_outcome(timezone.now()).count()
    hint = _("The deadline has passed. The buyer records the outcome, or you can do it on their behalf.")
    return [WaitingItem(count, _("Buyer requests with no outcome recorded"), url, hint, kind=Kind.LATE)]


def own_pages(user):
    """The same page for who acts for a buyer. One query."""
    if InstitutionAgent.objects.institutions_of(user).exists():
        return [Desk(_("Your institution’s requests"), reverse("market:need_desk_list"))]
    return []
