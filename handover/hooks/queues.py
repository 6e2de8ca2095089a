"""What waits in the hand-over; each number leads to exactly that list."""

from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.affiliations import Affiliation
from accounts.registries.waiting import Desk, Kind, WaitingItem
from core import governance
from core.db.periods import has_ended
from handover.admin.criteria import stale_criteria
from handover.admin.duties import overdue_duties, returned_duties
from handover.models import Duty, NetworkOfficer
from handover.services.assessing import ASSESS
from handover.services.duties import TRANSFER
from persian.jalali import today


def waiting_items(user):
    """The supervisor's criteria, the giver's duties, the receiver's. A query each, none for whom none is meant."""
    items = []
    if user.has_perm(ASSESS) and not governance.handed_over_on():
        items.append(criteria_item())
    if user.has_perm(TRANSFER) and not governance.handed_over_on():
        items += duty_items()
    return items + receiver_items(user)


def criteria_item():
    url = f"{reverse('admin:handover_assess_list')}?waits=1"
    hint = _("Never assessed, or not assessed in the last three months.")
    count = stale_criteria(today()).count()
    return WaitingItem(count, _("Handover criteria to assess"), url, hint, kind=Kind.LATE)


def duty_items():
    board = reverse("admin:handover_overview")
    late, back = overdue_duties(today()).count(), returned_duties().count()
    return [
        WaitingItem(
            late,
            _("Overdue handover tasks"),
            f"{board}?waits=overdue",
            _("Not yet handed over to the network."),
            urgent=True,
            kind=Kind.LATE,
        ),
        WaitingItem(
            back,
            _("Returned handover tasks"),
            f"{board}?waits=returned",
            _("The network has given a reason for each."),
            urgent=True,
            kind=Kind.PERSON,
        ),
    ]


def receiver_items(user):
    """For officers of a network who have a desk; nothing, and no empty queue, for everybody else. One query.

    Who hands duties over accepts none, see ``services.duties.accept_duty``.
    """
    if user.has_perm(TRANSFER):
        return []
    duties = Duty.objects.of_receiver(user, today()).filter(state=Duty.State.TRANSFERRED)
    count = duties.count()
    if not count:
        return []
    hint = _("Handed over to your network.")
    title, url = _("Handover tasks awaiting your acceptance"), reverse("handover:desk")
    return [WaitingItem(count, title, url, hint, urgent=True, kind=Kind.PERSON)]


def networks_of(user: User) -> list[Affiliation]:
    offices = user.network_offices.select_related("network")
    return [Affiliation(str(office.network), has_ended(today(), office.valid_to)) for office in offices]


def own_pages(user):
    """For officers of a network, on the page of their account: many of them have no desk. One query."""
    if NetworkOfficer.objects.in_force(today()).filter(user=user).exists():
        return [Desk(_("My network’s handover tasks"), reverse("handover:desk"))]
    return []


def officers():
    """The ids of who acts for a network today."""
    return NetworkOfficer.objects.in_force(today()).values_list("user_id", flat=True)
