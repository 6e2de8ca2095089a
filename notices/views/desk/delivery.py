"""What a notice's page says about its messages. Only staff see the firms to phone."""

from typing import Any

from django.db.models import Prefetch
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext_lazy

from accounts.models import User
from members.domain.contacts import current_contact
from members.models import Firm, Representative
from notices.domain.states import is_current, is_to_come
from notices.models import READ, Notice
from notices.notifications.delivery import Delivery, read_delivery
from persian.digits import localised
from post.delivery_state import DeliveryState

MOST_NAMED = 100
COUNTS = {
    DeliveryState.SENT: ngettext_lazy("sent to %(shown)s firm", "sent to %(shown)s firms", "count"),
    DeliveryState.WAITING: ngettext_lazy(
        "waiting to be sent to %(shown)s firm", "waiting to be sent to %(shown)s firms", "count"
    ),
    DeliveryState.FAILED: ngettext_lazy("failed for %(shown)s firm", "failed for %(shown)s firms", "count"),
    DeliveryState.RESOLVED: ngettext_lazy(
        "resolved by staff for %(shown)s firm", "resolved by staff for %(shown)s firms", "count"
    ),
}
TO_PHONE = {
    DeliveryState.FAILED: gettext_lazy("Not delivered: phone these firms"),
    DeliveryState.WAITING: gettext_lazy("Not sent yet: phone these firms if it is urgent"),
}


def delivery_context(user: User, notice: Notice) -> dict[str, Any]:
    """For ``notices/delivery.html`` and ``notices/to_phone.html``."""
    delivery = read_delivery(notice)
    counts = {state: len(delivery.firms.get(state, [])) for state in COUNTS}
    is_worth_a_call = is_current(notice) or is_to_come(notice)  # the latter also if it was cancelled
    has_names = is_worth_a_call and user.has_perms([READ, "members.view_firm"])
    return {
        "counts": [COUNTS[state] % {"count": n, "shown": localised(n)} for state, n in counts.items() if n],
        "subject": describe_subject(notice, delivery),
        "to_phone": [list_firms(delivery, state) for state in TO_PHONE if has_names and counts[state]],
    }


def describe_subject(notice: Notice, delivery: Delivery) -> str:
    if delivery.is_cancellation:
        return _("about the cancellation")
    return _("after the last correction") if delivery.firms and delivery.version and notice.corrected else ""


def list_firms(delivery: Delivery, state: DeliveryState) -> dict[str, Any]:
    ids = delivery.firms[state]
    people = Prefetch("representatives", Representative.objects.select_related("user"))
    firms = Firm.objects.filter(pk__in=ids).order_by("sort_text", "pk").prefetch_related(people)[:MOST_NAMED]
    return {
        "title": TO_PHONE[state],
        "is_open": state == DeliveryState.FAILED,
        "firms": [(firm, list_phones(firm)) for firm in firms],
        "more": max(len(ids) - MOST_NAMED, 0),
    }


def list_phones(firm: Firm) -> list[str]:
    people = list(firm.representatives.all())
    mobiles = [row.user.mobile for row in people if row.is_current and row.user.is_active]
    contact = current_contact(firm, people)
    return list(dict.fromkeys(filter(None, [*mobiles, contact.mobile or contact.phone])))
