"""What a stranger writes: a draft behind a signed link, kept as it is typed, sent once, forgotten in time.

For models of ``ContactDraft``. Whoever holds a link may write in its draft, without an account. The link that goes out
by mail or SMS also proves that its reader receives what is sent to the draft's contact. The one in the address bar of
whoever began does not, and neither does a mailed one once the contact was changed.
"""

import base64
import datetime as dt
import uuid
from collections.abc import Callable
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import link_tokens
from accounts.models import ContactDraft
from filing.made import remove_made
from filing.models import StoredFile
from post.set_aside import do_each

KEPT_FOR = dt.timedelta(days=30)  # a link, and a draft that nobody touches
AT_ONCE = 100  # drafts that one tick forgets
ID_LENGTH = 22  # of sixteen bytes in base64, without its padding


class AlreadySent(ValidationError):  # noqa: N818  (what happened, not a fault)
    """The draft was sent before; ``draft`` knows what it became."""

    def __init__(self, draft: ContactDraft) -> None:
        self.draft = draft
        super().__init__(_("This was sent already."), code="sent")


def draft_token(draft: ContactDraft, *, proves_contact: bool = False) -> str:
    """``proves_contact`` only for what is sent to the contact itself."""
    text = base64.urlsafe_b64encode(draft.pk.bytes).decode()[:ID_LENGTH]
    return link_of(type(draft)).token(text + (mark_of(draft.contact) if proves_contact else ""))


def find_draft(rows: QuerySet[Any], token: str) -> tuple[Any, bool]:
    """(the draft, whether the link proves its contact), or (None, False) for what is forged, expired or gone."""
    text = link_of(rows.model).key(token) or ""
    try:
        pk = uuid.UUID(bytes=base64.urlsafe_b64decode(text[:ID_LENGTH] + "=="))
    except ValueError:
        return None, False
    draft = rows.filter(pk=pk).first()
    return draft, draft is not None and text[ID_LENGTH:] == mark_of(draft.contact)


def link_of(model: type[ContactDraft]) -> link_tokens.PlainLink:
    """It acts for nobody by itself: ``accounts.door.may_open`` decides who sees the draft."""
    return link_tokens.PlainLink(model.LINK_SALT, KEPT_FOR)


def mark_of(contact: str) -> str:
    """Keyed: nobody can look for an address of their own that has the mark of somebody else's."""
    return link_tokens.mark_of(contact, "accounts.drafts")


def hold_draft(draft: Any) -> Any:
    """The draft, locked and not sent yet. Raises AlreadySent."""
    fresh = type(draft).objects.select_for_update(of=("self",)).get(pk=draft.pk)
    if fresh.sent_at:
        raise AlreadySent(fresh)
    return fresh


def delete_papers(papers: QuerySet[Any]) -> None:
    """Rows with a ``file``, and their files: rows now, bytes once that is committed."""
    files = list(StoredFile.objects.filter(pk__in=papers.values("file_id")))
    papers.delete()
    remove_made(files)


def forget_old_drafts(job: str, model: Any, forget: Callable[[Any, dt.datetime], Any]) -> None:
    """What the clock does: drafts that nobody touched for thirty days and never sent go, by ``forget(pk, before)``."""
    before = timezone.now() - KEPT_FOR
    old = model.objects.filter(sent_at=None, touched_at__lt=before).only("pk")
    do_each(job, old, lambda draft: forget(draft.pk, before), at_once=AT_ONCE)


@transaction.atomic
def delete_drafts(drafts: QuerySet[Any], papers: str) -> None:
    """With their papers, under lock: what no longer fits the query, because somebody types again, stays."""
    for draft in drafts.select_for_update(of=("self",)):
        delete_papers(getattr(draft, papers).all())
        draft.delete()
