"""Joint bids: the leader invites firms of its network, and each confirms before the deadline.

Every step locks the request, so that invitations are not duplicated and no firm joins two bids.
"""

from decimal import Decimal
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Sum
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from filing.services import record_change
from market.models import AnswerPartner, NeedAnswer
from market.models.need import WHOLE
from market.notifications import joint as notices
from market.services.answers import require_able, require_open
from market.services.needs import lock_need
from members.domain.neighbours import shared_network
from members.models import Firm
from members.services.states import lock_firm
from persian.numbers import number, percent
from persian.text import normalise
from post.outcome import Outcome

MOST = 9  # partners per bid
ASKED = "asked"
CONFIRMED = "confirmed"
GONE = "gone"


@transaction.atomic
def ask_partner(*, answer: NeedAnswer, firm: Firm, share: Decimal, task: str, by: User) -> AnswerPartner:
    """Invite a firm of the leader's network, or change its share and task, and notify it.

    Idempotent. Raises ValidationError, by field where possible.
    """
    need = lock_need(answer.need)
    require_open(need)
    require_able(need, lock_firm(answer.firm), by)
    answer = NeedAnswer.objects.select_related("firm").get(pk=answer.pk)
    answer.need = need
    task = normalise(task)
    if answer.state != NeedAnswer.State.SUBMITTED:
        raise ValidationError(_("Submit the bid first, then invite your partners."), code="wrong_state")
    partner = answer.partners.filter(firm=firm).first()
    if partner and (partner.share, partner.task) == (share, task):
        return partner
    network = shared_network(answer.firm, firm)
    if network is None or firm == answer.firm or firm.state != Firm.State.ACTIVE:
        raise ValidationError({"firm": _("Choose a firm that shares a network with yours.")})
    require_room(answer, firm, share)
    old = state_of(partner) if partner else ""
    partner = partner or AnswerPartner(answer=answer, firm=firm)
    partner.answer = answer
    partner.network = network
    partner.share = share
    partner.task = task
    partner.asked_at = timezone.now()
    partner.confirmed_at = None
    partner.full_clean()
    partner.save()
    record_change(partner, by=by, old=old, new=ASKED)
    partner.delivery = notices.tell_partners(notices.ASKED, [partner])
    return partner


def require_room(answer: NeedAnswer, firm: Firm, share: Decimal) -> None:
    """Raises ValidationError if no share is left for the leader, or there are too many partners."""
    others = answer.partners.exclude(firm=firm)
    if others.count() >= MOST:
        text = _("A bid can have at most %(most)s partners.") % {"most": number(MOST)}
        raise ValidationError({"firm": text})
    free = WHOLE - (others.aggregate(sum=Sum("share"))["sum"] or 0)
    if share >= free:
        text = _("Shares must add up to 100%%. That leaves %(free)s%% for this partner and your own firm.")
        raise ValidationError({"share": text % {"free": percent(free)}})


def state_of(partner: AnswerPartner) -> str:
    return CONFIRMED if partner.confirmed_at else ASKED


@transaction.atomic
def confirm_partner(*, partner: AnswerPartner, seen: str, by: User | None = None) -> AnswerPartner:
    """Confirm the version of the bid whose ``stamp`` is ``seen``. Raises ValidationError.

    ``by`` is None for a contact person without an account.
    """
    need = lock_need(partner.answer.need)
    require_open(need)
    found = standing_partner(partner)
    if found is None:
        raise ValidationError(_("Your firm is no longer invited."), code="gone")
    firm = lock_firm(found.firm)
    if by or firm.state != Firm.State.ACTIVE:
        require_able(need, firm, by)
    if found.stamp != seen:
        text = _("The bid changed after you opened this page. Review the current version before confirming.")
        raise ValidationError(text, code="changed")
    if found.confirmed_at:
        return found
    require_free(need, firm)
    found.confirmed_at = timezone.now()
    found.save(update_fields=["confirmed_at"])
    record_change(found, by=by, old=ASKED, new=CONFIRMED)
    return found


def standing_partner(partner: AnswerPartner) -> AnswerPartner | None:
    """Reload the partner; None if it was removed or the bid withdrawn."""
    rows = AnswerPartner.objects.select_related("firm", "answer__firm", "answer__need__institution")
    return rows.exclude(answer__state=NeedAnswer.State.WITHDRAWN).filter(pk=partner.pk).first()


def require_free(need: Any, firm: Firm) -> None:
    """Raises ValidationError if the firm is already in a bid for this request: it would compete with itself."""
    if NeedAnswer.objects.standing().behind([firm.pk]).filter(need=need).exists():
        text = _("Your firm is already part of another bid for this request. Withdraw from that one first.")
        raise ValidationError(text, code="twice")


@transaction.atomic
def leave_answer(*, partner: AnswerPartner, by: User | None = None) -> Outcome:
    """Decline or leave a joint bid and notify the leader. Raises ValidationError."""
    found = taken_out(partner, by)
    return notices.tell_leader(found) if found else Outcome()


@transaction.atomic
def drop_partner(*, partner: AnswerPartner, by: User) -> None:
    """Remove a partner and notify it. Raises ValidationError."""
    if found := taken_out(partner, by):
        notices.tell_partners(notices.ENDED, [found])


def taken_out(partner: AnswerPartner, by: User | None) -> AnswerPartner | None:
    """Delete and return the partner; None if it is already gone."""
    require_open(lock_need(partner.answer.need))
    found = standing_partner(partner)
    if found is None:
        return None
    record_change(found, by=by, old=state_of(found), new=GONE)
    AnswerPartner.objects.filter(pk=found.pk).delete()
    return found
