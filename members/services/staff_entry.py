"""Staff entry of a member's record, consent and survey answers. The member is notified each time."""

import datetime as dt
from collections.abc import Iterable, Mapping
from typing import Any

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.utils import timezone, translation
from django.utils.translation import gettext as _

from accounts.domain.identity import refuse_closed
from accounts.models import User
from filing.services import record_change
from filing.versions import RowChanged
from members.domain.codes import new_code
from members.domain.contacts import current_contact
from members.domain.firm_fields import firm_field
from members.models import Channel, Firm, FirmReview, RepresentativeInvitation, ReturnRound
from members.models.firm import CONFIRMED_FOR, NO_PRODUCERS, allows_producers
from members.notifications.representatives import tell_representatives
from members.services.directory import publish_firm
from members.services.first_account import unrepresented
from members.services.leaving import refuse_registered_again
from members.services.membership import require_past
from members.services.people import invite_representative
from members.services.registration import save_firm, slug_for
from members.services.returns import file_return
from members.services.review import refuse_own, same_identifier, told
from members.services.states import lock_firm
from persian.digits import localised
from persian.jalali import today
from post.outcome import can_reach

Act = FirmReview.Act
State = Firm.State
LISTS = ("sections", "capabilities")
CONSENTS = ("is_listed", *Firm.CONSENTS)
DETAILS: tuple[str, ...] = (*Firm.REVIEWED_FIELDS, *Firm.KEPT_FIELDS, "capabilities", *Firm.CONTACTS, "language")


@transaction.atomic
def add_member(
    *, values: Mapping[str, Any], by: User, channel: str = "", joined_on: dt.date | None = None
) -> FirmReview:
    """A member since ``joined_on`` or today. With ``channel`` it agreed to be listed. Raises ValidationError."""
    joined_on = joined_on or today()
    require_past(joined_on)
    firm = Firm(tracking_code=new_code(), state=State.ACTIVE, applied_at=timezone.now(), active_since=joined_on)
    firm.confirmed_until = today() + CONFIRMED_FOR
    _assign(firm, {name: value for name, value in values.items() if name in DETAILS})
    if firm.is_producer and not allows_producers():
        raise ValidationError(NO_PRODUCERS, code="no_producers")
    firm.slug = slug_for("" if firm.is_producer else firm.name_en, firm.tracking_code)
    for name in ("is_listed", *Firm.BY_ONE_CHOICE):
        setattr(firm, name, bool(channel))
    _save(firm, values)
    record_change(firm, by=by, old="", new=State.ACTIVE)
    if channel:
        log_consent(firm, by=by, channel=channel)
    with translation.override(firm.language):
        message = _consent_text(firm, channel) if channel else ""
    added = FirmReview.objects.create(firm=firm, round=firm.round, act=Act.ADDED, by=by, message=message)
    publish_firm(firm)
    told(added)
    return added


@transaction.atomic
def edit_member(*, firm: Firm, values: Mapping[str, Any], by: User, seen: int, channel: str = "") -> list[FirmReview]:
    """Save details and consents; returns the history entries, none if nothing differs.

    A new consent needs its ``channel``. Raises RowChanged if the record is no longer at version ``seen``, and
    ValidationError.
    """
    firm = lock_firm(firm)
    _require_editable(firm, by=by, seen=seen)
    before = _values(firm)
    was_producer = firm.is_producer
    _assign(firm, {name: value for name, value in values.items() if name in before})
    # Many-to-many lists are not written until the firm is saved.
    after = _values(firm) | {name: set(values[name]) for name in LISTS if name in values}
    changed = [name for name in before if before[name] != after[name]]
    if not changed:
        return []
    becomes_producer = firm.is_producer and not was_producer
    if becomes_producer and not allows_producers():
        raise ValidationError(NO_PRODUCERS, code="no_producers")
    _require_channel_for_new_consent(changed, after, channel)
    firm.row_version += 1
    _save(firm, values)
    _revoke_invitations_to_former_contacts(firm, before)
    steps = _log_changes(firm, changed, before, after, by=by, channel=channel)
    publish_firm(firm)
    return [told(step) for step in steps]


def log_consent(firm: Firm, *, by: User, channel: str) -> FirmReview:
    """The history entry for consents that staff have just written."""
    record_change(firm, by=by, old="", new="consent recorded")
    with translation.override(firm.language):
        message = _consent_text(firm, channel)
    reasons = [channel] if channel else []
    step: FirmReview = FirmReview.objects.create(
        firm=firm, round=firm.round, act=Act.CONSENT, by=by, reasons=reasons, message=message
    )
    return step


@transaction.atomic
def enter_survey(
    *, firm: Firm, return_round: ReturnRound, figures: Mapping[str, Any], by: User, channel: str, seen: int | None
) -> FirmReview | None:
    """Enter or correct a member's answers; None if they are the ones on record. Raises as ``file_return()``."""
    if channel not in Channel.values:
        raise ValidationError({"channel": _("Specify how the member gave these answers.")}, code="channel")
    facts = {"figures": figures, "by": by, "seen_version": seen, "channel": channel}
    if not file_return(firm=firm, return_round=return_round, **facts)[1]:
        return None
    with translation.override(firm.language):
        words = {"year": localised(return_round.year.year), "how": Channel(channel).label}
        message = _("Answers for %(year)s, given %(how)s.") % words
    step: FirmReview = FirmReview.objects.create(
        firm=firm, round=firm.round, act=Act.SURVEY, by=by, reasons=[channel], message=message
    )
    tell_representatives(step, survey=return_round)
    return step


def takeover_address(firm: Firm) -> str:
    """Where an invitation to the member's contact would go, by SMS if possible; '' if it cannot be sent."""
    if firm.state != State.ACTIVE or firm.is_sample:
        return ""
    contact = current_contact(firm)
    return next(filter(can_reach, (contact.mobile, contact.email)), "")


def without_access(firms: Any) -> Any:
    """Those members whom nobody represents and who have no open invitation."""
    invited = RepresentativeInvitation.objects.open()
    return unrepresented(firms).exclude(pk__in=invited.values("firm"))


@transaction.atomic
def invite_contact(*, firm: Firm, by: User) -> RepresentativeInvitation:
    """Invite the contact of a member without access to take over its page. Raises ValidationError."""
    firm = lock_firm(firm)
    if not without_access(Firm.objects.filter(pk=firm.pk)).exists():
        raise ValidationError(_("This member already has access or a pending invitation."), code="invited")
    if not (contact := takeover_address(firm)):
        raise ValidationError(_("This member cannot be reached by email or SMS."), code="unreachable")
    invitation: RepresentativeInvitation = invite_representative(firm=firm, contact=contact, by=by, is_takeover=True)
    return invitation


def invite_usable_contact(*, firm: Firm, by: User) -> RepresentativeInvitation:
    """``invite_contact()``, but a closed account's address is refused at once. Only for staff, who may know that."""
    refuse_closed(User.objects.find(takeover_address(firm)), for_staff=True)
    return invite_contact(firm=firm, by=by)


def _require_editable(firm: Firm, *, by: User, seen: int) -> None:
    refuse_own(firm, by)
    if firm.row_version != seen:
        raise RowChanged(str(firm))
    if firm.state in (State.MERGED, State.DRAFT):
        raise ValidationError(_("This record can no longer be changed."), code="wrong_state")


def _require_channel_for_new_consent(changed: list[str], after: Mapping[str, Any], channel: str) -> None:
    has_new_consent = any(after[name] for name in changed if name in CONSENTS)
    if has_new_consent and not channel:
        raise ValidationError({"channel": _("Specify how the member gave consent.")}, code="channel")


def _values(firm: Firm) -> dict[str, Any]:
    names = (*DETAILS, *CONSENTS)
    return {name: set(getattr(firm, name).all()) if name in LISTS else getattr(firm, name) for name in names}


def _assign(firm: Firm, values: Mapping[str, Any]) -> None:
    """An identifier of the other legal type is ignored. A stored one stays unless the type is given."""
    kind = values.get("legal_kind", firm.legal_kind)
    for name in values.keys() - set(LISTS):
        if Firm.IDENTIFIERS.get(name, kind) == kind:
            setattr(firm, name, values[name])
    if "legal_kind" in values:
        firm.drop_other_identifiers()
    firm.set_match_keys()


def _save(firm: Firm, values: Mapping[str, Any]) -> None:
    firm.full_clean(exclude=["sort_text"])
    if firm.state in Firm.MEMBER_STATES:
        refuse_registered_again(firm)
    try:
        with transaction.atomic():
            save_firm(firm)
    except IntegrityError as error:
        raise same_identifier() from error
    for name in values.keys() & set(LISTS):
        getattr(firm, name).set(values[name])


def _revoke_invitations_to_former_contacts(firm: Firm, before: Mapping[str, Any]) -> None:
    """A mistyped number belongs to a stranger, whose link must stop working."""
    former = {Firm(contact_phone=before["contact_phone"]).contact_mobile, before["contact_email"]}
    former -= {firm.contact_mobile, firm.contact_email}
    firm.invitations.open().filter(contact__in=former).update(expires_at=timezone.now())


def _labels(names: Iterable[str]) -> str:
    return _(", ").join(str(firm_field(name).verbose_name) for name in names)


def _log_changes(
    firm: Firm, changed: list[str], before: Mapping[str, Any], after: Mapping[str, Any], *, by: User, channel: str
) -> list[FirmReview]:
    """Write one history entry if details changed, and another if consents did."""
    steps = []
    if details := [name for name in changed if name in DETAILS]:
        steps.append(_log_edit(firm, details, before, after, by=by))
    if any(name in CONSENTS for name in changed):
        steps.append(log_consent(firm, by=by, channel=channel))
    return steps


def _log_edit(firm: Firm, names: list[str], before: Mapping[str, Any], after: Mapping[str, Any], by: User) -> Any:
    """Entries cannot be erased, so they name the fields only; the values are in the firm's versions."""
    record_change(firm, by=by, old="", new="edited by staff")
    with translation.override(firm.language):
        message = _("Changed: %(fields)s.") % {"fields": _labels(names)}
        moves = [(sign, sorted(map(str, one[name] - other[name]))) for name in LISTS
                 for sign, one, other in (("+", after, before), ("−", before, after))]  # fmt: skip
        note = "\n".join(f"{sign} {_(', ').join(items)}" for sign, items in moves if items)
    return FirmReview.objects.create(
        firm=firm, round=firm.round, act=Act.EDITED, by=by, message=message, note=note[:2000]
    )


def _consent_text(firm: Firm, channel: str) -> str:
    if not firm.is_listed:
        return _("Not listed in the public directory.")
    parts = {"sections": "shows_sections", "capabilities": "shows_capabilities"} | Firm.SHOWN_BY
    shown = ["name", *(name for name, consent in parts.items() if getattr(firm, consent) and not name.endswith("_en"))]
    text = _("Public: %(fields)s.") % {"fields": _labels(shown)}
    given = _("Consent given %(how)s.") % {"how": Channel(channel).label} if channel else ""
    return f"{given} {text}".strip()
