"""Tells the buyer which messages an action queued, without giving away who bid on a sealed request."""

from django.contrib import messages
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from market.domain.needs.matching import matching_firms
from market.models import Need
from market.services.needs import UNASKED, WANTS
from members.domain.recipients import Topic, audience_of
from persian.digits import localised
from post.outcome import NOT_SENT, Outcome, if_sent


def report_announcement(request: HttpRequest, need: Need) -> None:
    """The background job queues it, by the same rules. Only staff may know the names of unlisted firms."""
    matching = matching_firms(need)
    people = audience_of(matching.filter(WANTS | UNASKED), Topic.MARKET)
    reached = len(people.reached)
    unreachable = len(people.unreachable)
    if reached:
        text = ngettext("%(count)s firm will be notified.", "%(count)s firms will be notified.", reached)
        messages.success(request, text % {"count": localised(reached)})
    else:
        messages.warning(request, _("No firm will be notified."))
    if declined := matching.count() - reached - unreachable:
        text = ngettext(
            "%(count)s matching firm has turned these messages off.",
            "%(count)s matching firms have turned these messages off.",
            declined,
        )
        messages.info(request, text % {"count": localised(declined)})
    if unreachable and request.user.has_perm("members.view_firm"):
        messages.warning(request, Outcome(unreachable=tuple(map(str, people.unreachable))).unreachable_text)
    elif unreachable:
        text = ngettext(
            "%(count)s matching firm cannot be reached by email or SMS.",
            "%(count)s matching firms cannot be reached by email or SMS.",
            unreachable,
        )
        messages.warning(request, text % {"count": localised(unreachable)})


def report_change(request: HttpRequest, need: Need) -> None:
    """``need.delivery`` counts those who got the announcement; it is None if the action was a repeat."""
    if need.delivery is None:
        return
    if need.is_state_purchase:
        need.delivery.report(request)
        return
    text = if_sent(
        _(
            "Messages queued for firms that received the announcement: %(count)s. Other firms that bid or asked a "
            "question will be notified if they can be reached. They are not counted here because the bids are sealed."
        ),
        NOT_SENT,
    )
    messages.info(request, text % {"count": localised(need.delivery.queued)})
