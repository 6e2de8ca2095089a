"""Removing a colleague, undoing that, and choosing who receives which messages."""

from collections.abc import Collection, Mapping

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.domain.roles import FIRM_REPRESENTATIVE
from accounts.models import User
from accounts.services import give_role
from filing.services import record_change
from members.domain.recipients import represents
from members.models import Firm, Representative
from members.notifications.colleagues import tell_of_change
from members.services.paused_invitations import end_paused_invitations
from members.services.review import refuse_own, require_reason
from members.services.states import lock_firm
from post.models import Message
from post.outcome import Outcome

STAFF_PERMISSION = "members.suspend_firm"


@transaction.atomic
def remove_representative(*, representative: Representative, by: User, reason: str) -> Outcome:
    """End a person's access to a firm, and tell everybody there. Their links and queued messages stop with it.

    ``by`` is a colleague or staff; only staff can leave a firm without anybody. Raises ValidationError.
    """
    firm = lock_firm(representative.firm)
    row = firm.representatives.current().select_related("user").filter(pk=representative.pk).first()
    if row is None:
        raise ValidationError(_("This person no longer represents the firm."), code="gone")
    if not by.has_perm(STAFF_PERMISSION) and (row.user == by or not represents(by, firm)):
        raise ValidationError(_("Only a colleague or the secretariat can remove someone."), code="not_allowed")
    require_reason(reason)
    row.left_at = timezone.now()
    row.removed_by = by
    row.removal_reason = reason
    row.save(update_fields=["left_at", "removed_by", "removal_reason"])
    end_paused_invitations(firm, row.user)
    record_change(firm, by=by, old="representative", new="representative removed", why=str(row.user_id))
    return tell_of_change(row, reason=reason)


@transaction.atomic
def restore_representative(*, representative: Representative, by: User, reason: str) -> Outcome:
    """Staff undo a removal. The ended period stays on record and a new one begins. Raises ValidationError."""
    firm = lock_firm(representative.firm)
    refuse_own(firm, by)
    removed = firm.representatives.restorable().select_related("user").filter(pk=representative.pk).first()
    if removed is None:
        raise ValidationError(
            _("This removal cannot be undone because the person has already rejoined or their account is closed.")
        )
    if removed.user == by:
        raise ValidationError(_("You cannot restore your own access. Ask the firm to invite you."), code="own")
    require_reason(reason)
    row = firm.representatives.create(user=removed.user, position=removed.position, muted_topics=removed.muted_topics)
    give_role(user=row.user, role=FIRM_REPRESENTATIVE, by=by)
    Message.objects.about(removed).drop(Message.DropReason.SUPERSEDED)
    record_change(firm, by=by, old="representative removed", new="representative restored", why=str(row.user_id))
    return tell_of_change(row, reason=reason)


@transaction.atomic
def choose_recipients(*, firm: Firm, muted: Mapping[int, Collection[str]], by: User) -> None:
    """``muted`` maps representatives' ids to the topics they do not receive. Others keep what they have."""
    firm = lock_firm(firm)
    rows = firm.representatives.current().filter(pk__in=list(muted))
    changed = [row for row in rows if row.muted_topics != sorted(muted[row.pk])]
    for row in changed:
        row.muted_topics = sorted(muted[row.pk])
    if changed:
        Representative.objects.bulk_update(changed, ["muted_topics"])
        record_change(firm, by=by, old="", new="recipients chosen")
