"""Visitors' drafts (``ContactDraft``): opened by a signed link, submitted once, deleted when abandoned.

Anyone with the link may edit the draft. The link sent by email or SMS also verifies the contact; the one in the address
bar does not. A sent link stops working once the contact changes or its account is closed.
"""

import base64
import datetime as dt
import uuid
from collections.abc import Callable
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.domain import link_tokens
from accounts.domain.links import Claim, LinkRefusedError, PersonalLink, PlainLink, Refusal
from accounts.models import ContactDraft
from filing.made import remove_made
from filing.models import StoredFile
from post.tasks.failed_jobs import do_each

KEPT_FOR = dt.timedelta(days=30)  # lifetime of links and untouched drafts
AT_ONCE = 100  # drafts deleted per run
ID_LENGTH = 22  # of sixteen bytes in base64, without its padding
MARK_SALT = "accounts.drafts"


class AlreadySent(ValidationError):  # noqa: N818  (what happened, not a fault)
    """The draft was already submitted; ``draft`` links to the result."""

    def __init__(self, draft: ContactDraft) -> None:
        self.draft = draft
        super().__init__(_("This has already been submitted."), code="sent")


def draft_token(draft: Any, *, proves_contact: bool = False) -> str:
    """``proves_contact`` only for what is sent to the contact itself."""
    key = base64.urlsafe_b64encode(draft.pk.bytes).decode()[:ID_LENGTH]
    model = type(draft)
    if proves_contact:
        return personal_link_to(model.objects.all()).token(key, address=draft.contact)
    return link_of(model).token(key)


def open_draft(rows: QuerySet[Any], token: str, request: HttpRequest | None = None) -> tuple[Any, bool]:
    """(the draft, whether the link proves its contact), or (None, False) for what is forged, expired or gone.

    Raises LinkRefusedError for a link whose address is no longer the draft's, or is that of a closed account.
    """
    key = link_of(rows.model).key(token) or ""
    if len(key) == ID_LENGTH:
        return draft_at(rows, key), False
    try:
        return personal_link_to(rows).open(token, request).subject, True
    except LinkRefusedError as refused:
        if refused.reason in (Refusal.INVALID, Refusal.GONE, Refusal.EXPIRED):
            return None, False
        raise


def draft_at(rows: QuerySet[Any], key: str) -> Any:
    try:
        return rows.filter(pk=uuid.UUID(bytes=base64.urlsafe_b64decode(key + "=="))).first()
    except ValueError:
        return None


def link_of(model: type[ContactDraft]) -> PlainLink:
    """The link in the address bar. It acts for nobody: ``accounts.views.guards.door.may_open`` decides who sees the
    draft.
    """
    return PlainLink(model.LINK_SALT, KEPT_FOR)


def personal_link_to(rows: QuerySet[Any]) -> PersonalLink:
    """The link that is sent to a draft's contact, and acts for that person."""

    def legacy_claim(token: str) -> Claim | None:
        text = link_of(rows.model).key(token)
        return Claim(text[:ID_LENGTH], mark=text[ID_LENGTH:], mark_salt=MARK_SALT) if text else None

    return PersonalLink(
        purpose="draft",
        lifetime=KEPT_FOR,
        find=lambda key: draft_at(rows, key),
        holders=lambda draft: [draft.contact],
        refusal=Refusal.MOVED.label,
        legacy=legacy_claim,
    )


def mark_of(contact: str) -> str:
    """A keyed hash, so that nobody can search for a colliding address."""
    return link_tokens.mark_of(contact, MARK_SALT)


def hold_draft(draft: Any) -> Any:
    """The draft, locked and not sent yet. Raises AlreadySent."""
    fresh = type(draft).objects.select_for_update(of=("self",)).get(pk=draft.pk)
    if fresh.sent_at:
        raise AlreadySent(fresh)
    return fresh


def delete_papers(papers: QuerySet[Any]) -> None:
    """Delete rows with a ``file`` now, and their content on commit."""
    files = list(StoredFile.objects.filter(pk__in=papers.values("file_id")))
    papers.delete()
    remove_made(files)


def forget_old_drafts(job: str, model: Any, forget: Callable[[Any, dt.datetime], Any]) -> None:
    """Scheduled job: call ``forget(pk, before)`` for unsent drafts untouched for thirty days."""
    before = timezone.now() - KEPT_FOR
    old = model.objects.filter(sent_at=None, touched_at__lt=before).only("pk")
    do_each(job, old, lambda draft: forget(draft.pk, before), at_once=AT_ONCE)


@transaction.atomic
def delete_drafts(drafts: QuerySet[Any], papers: str) -> None:
    """Delete drafts and their attachments under lock, so that one edited meanwhile survives."""
    for draft in drafts.select_for_update(of=("self",)):
        delete_papers(getattr(draft, papers).all())
        draft.delete()
