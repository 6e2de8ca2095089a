"""Telling the sender what was queued and who cannot be reached. Only staff see those firms by name."""

from dataclasses import replace
from typing import Any

from django.contrib import messages
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts.domain.current_user import signed_in_user
from accounts.models import User
from notices.domain.audience import reach_of
from notices.models import READ, Notice
from persian.digits import localised
from post.outcome import Outcome


def unreachable_text(user: User, names: tuple[str, ...]) -> str:
    if not names or user.has_perm(READ):
        return Outcome(unreachable=names).unreachable_text
    text = ngettext(
        "%(count)s firm cannot be reached by email or SMS.",
        "%(count)s firms cannot be reached by email or SMS.",
        len(names),
    )
    return text % {"count": localised(len(names))}


def reach_context(user: User, notice: Notice) -> dict[str, Any]:
    """``count``: the firms that get a message; ``unreachable``: a sentence about the others, or nothing."""
    audience = reach_of(notice)
    return {
        "count": len(audience.reached),
        "unreachable": unreachable_text(user, tuple(map(str, audience.unreachable))),
    }


def report_new(request: HttpRequest, notice: Notice) -> None:
    """After a notice was saved. The background job queues its messages."""
    if notice.is_retrospective:
        messages.success(request, _("The gathering was recorded. Now add the firms that attended."))
        return
    reach = reach_context(signed_in_user(request), notice)
    if reach["count"]:
        text = ngettext("Sending to %(count)s firm.", "Sending to %(count)s firms.", reach["count"])
        messages.success(request, text % {"count": localised(reach["count"])})
    else:
        messages.warning(request, _("No messages will be sent. Members can see it in “My account”."))
    if reach["unreachable"]:
        messages.warning(request, reach["unreachable"])


def report(request: HttpRequest, notice: Notice, outcome: Outcome) -> None:
    """After a correction, a cancellation or a purchase."""
    replace(outcome, unreachable=()).report(request)
    if outcome.unreachable:
        messages.warning(request, unreachable_text(signed_in_user(request), outcome.unreachable))
    if Notice.objects.filter(pk=notice.pk, told_at=None).exists():
        messages.info(request, _("The remaining messages are being queued in the background."))
