"""Deleting a firm that was entered by mistake."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.mistakes import Delete, Refuse, count_only, delete_mistake, register
from core.refusals import BlockedError
from filing.made import remove_made
from filing.models import StoredFile
from members.models import Firm, JointAction
from members.models.network import FEWEST_FIRMS
from members.notifications.corrections import firm_deleted
from members.services.directory import publish_firm
from members.services.import_files import erase_producer_from_imports
from members.services.logos import logos_of
from members.services.review import refuse_own
from post.models import Message
from post.outcome import Outcome, queue


def register_deletion_rules() -> None:
    for model in ("Representative", "NetworkMember", "FirmDocument", "FirmReview", "FirmChange"):
        register(f"members.{model}.firm", Delete())
    for label in ("RegistrationDraft.firm", "VerdictBallot.firm", "VerdictBallot.round"):
        register(f"members.{label}", Delete(is_listed=False))
    for label in ("PublishedReturn.firm", "PublishedReturn.round"):
        register(f"members.{label}", Refuse())
    count_only("members.PublishedReturn", "members.MembershipGap")


def require_deletable(firm: Firm) -> None:
    """A joint action must not lose the firm that makes it joint."""
    for action in JointAction.objects.filter(firms=firm):
        if action.firms.count() <= FEWEST_FIRMS:
            text = _("The joint action “%(action)s” needs this firm. Correct or delete it first.")
            url = reverse("admin:members_jointaction_change", args=[action.pk])
            raise BlockedError(text % {"action": action}, url=url, code="in_use")


@transaction.atomic
def delete_firm(*, firm: Firm, by: User, why: str) -> Outcome:
    """Delete the firm and the records merged into it. Its people keep their accounts. Raises ValidationError."""
    locked = Firm.objects.select_for_update(of=("self",)).filter(pk=firm.pk, merged_into=None).first()
    if locked is None:
        raise ValidationError(_("This is not possible for this member now."), code="wrong_state")
    refuse_own(locked, by)
    require_deletable(locked)
    notices = firm_deleted(locked)
    logos = logos_of(list(Firm.objects.filter(pk__in=locked.records)))
    Firm.objects.filter(pk=firm.pk).update(is_listed=False)
    publish_firm(locked)  # updates the directory's counts
    if locked.is_producer:
        erase_producer_from_imports(list(Firm.objects.filter(pk__in=locked.records).values_list("pk", flat=True)))
    delete_mistake(locked, by=by, why=why, is_personal=locked.is_producer)
    remove_made(StoredFile.objects.filter(pk__in=[logo.pk for logo in logos]))
    Message.objects.filter(facts__firm=firm.pk).drop(Message.DropReason.SUPERSEDED)
    return queue(notices)
