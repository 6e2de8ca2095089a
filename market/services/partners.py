"""Update a bid's partners when the bid changes."""

from django.utils import timezone

from market.models import AnswerPartner, NeedAnswer
from market.notifications import joint as notices


def ask_again(answer: NeedAnswer) -> None:
    """Ask all partners to confirm the changed bid again."""
    partners = list(answer.partners.select_related("firm"))
    if not partners:
        return
    for partner in partners:
        partner.asked_at = timezone.now()
        partner.confirmed_at = None
        partner.answer = answer
    AnswerPartner.objects.bulk_update(partners, ["asked_at", "confirmed_at"])
    notices.tell_partners(notices.ASKED, partners)


def let_go(answer: NeedAnswer) -> None:
    """Release and notify the partners of a withdrawn bid."""
    partners = list(answer.partners.select_related("firm"))
    if not partners:
        return
    for partner in partners:
        partner.answer = answer
    answer.partners.update(confirmed_at=None)
    notices.tell_partners(notices.ENDED, partners)
