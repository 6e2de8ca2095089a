"""The way back from cancelling a message or marking it as resolved."""

from collections.abc import Collection
from functools import partial

from django.contrib.admin.models import CHANGE, LogEntry
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from persian.digits import localised
from post.models import Message

SELECTION = "messages_to_restore"  # a session key, because a whole mailing does not fit into a URL
State = Message.State


def log_step(rows: QuerySet[Message], *, user_id: int, text: str) -> None:
    """Without their subjects, which can name a person whose data is erased later."""
    unnamed = [Message(**fields) for fields in rows.values("pk", "kind_name")]
    LogEntry.objects.log_actions(user_id, unnamed, CHANGE, text)


def restorable(ids: Collection[int]) -> QuerySet[Message]:
    """A cancelled message is outdated by a newer one to the same person on the same matter. Raises ValidationError."""
    newer = Message.objects.filter(pk__gt=OuterRef("pk"), to=OuterRef("to"), about=OuterRef("about"))
    newer = newer.exclude(about="").exclude(state=State.DROPPED)
    cancelled = Q(~Exists(newer), ~Q(body=""), state=State.DROPPED, drop_reason=Message.DropReason.CANCELLED)
    rows: QuerySet[Message] = Message.objects.filter(cancelled | Q(state=State.CLOSED), pk__in=ids)
    if not rows.exists():
        raise ValidationError(
            _("Only messages that staff cancelled or marked as resolved can be restored, unless they are out of date.")
        )
    return rows


@transaction.atomic
def restore_messages(*, ids: Collection[int], user_id: int, why: str) -> None:
    rows = restorable(ids)
    log_step(rows, user_id=user_id, text=_("Restored: %(reason)s") % {"reason": why})
    rows.filter(state=State.DROPPED).update(state=State.WAITING, drop_reason="", next_try_at=timezone.now())
    rows.filter(state=State.CLOSED).update(state=State.FAILED)


@for_who_may("post.view_message")
def restore_page(request: HttpRequest) -> HttpResponse:
    """``?selection=`` names what the list's action stored, so that a second tab cannot change it."""
    ids = request.session.get(SELECTION, {}).get(request.GET.get("selection", ""), [])
    return confirm_step(
        request,
        model=Message,
        title=_("Restore messages"),
        subject=_("Selected messages: %(count)s") % {"count": localised(len(ids))},
        consequences=[
            _("Cancelled messages return to the queue if they still apply. A sent message cannot be recalled."),
            _("Resolved messages are listed as undelivered again."),
        ],
        check=partial(restorable, ids),
        perform=partial(restore_messages, ids=ids, user_id=request.user.pk or 0),
        back=reverse("admin:post_message_changelist"),
        done=_("The messages were restored."),
    )
