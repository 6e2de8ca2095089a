"""The market's messages and what is checked just before each is sent. Staff read none of them."""

from django.utils.translation import gettext_lazy as _

from market.domain.needs.people import agents_of, buyer_people
from market.models import AnswerPartner, Need, NeedAnswer, NeedLetters, NeedQuestion, ProcurementCase
from members.domain.recipients import is_recipient, is_still_with_firm
from post import kinds
from post.models import Message, MessageQuerySet


def drop_unsent(messages: MessageQuerySet, *outdated: kinds.Kind) -> None:
    """News of a step that was undone must not leave, even if the step is then taken again."""
    unsent = messages.filter(state__in=[Message.State.WAITING, Message.State.FAILED])
    unsent.filter(kind_name__in=[kind.name for kind in outdated]).drop(Message.DropReason.SUPERSEDED)


def need_of(message: Message) -> Need | None:
    need: Need | None = Need.objects.filter(pk=message.about_id).first()
    return need


def fact(message: Message, name: str) -> int:
    return int((message.facts or {}).get(name, 0))


def reaches_firm(message: Message) -> bool:
    return is_recipient(message.to, fact(message, "firm"))


def reaches_member(message: Message) -> bool:
    return is_recipient(message.to, fact(message, "firm"), members_only=True)


def is_open_to_member(message: Message) -> bool:
    need = need_of(message)
    return need is not None and need.is_open and reaches_member(message)


def is_still_wanted(message: Message) -> bool:
    """A firm that has not been asked yet gets the one message that asks it."""
    has_stopped = NeedLetters.objects.filter(firm=fact(message, "firm"), is_on=False).exists()
    return (bool(fact(message, "asks")) or not has_stopped) and is_open_to_member(message)


def is_change_current(message: Message) -> bool:
    """A message that gives nothing but a deadline is outdated by the next deadline."""
    need = need_of(message)
    if need is None or not (need.is_open or need.is_correctable):
        return False
    added = need.addenda.get(pk=fact(message, "addendum"))
    is_replaced = need.addenda.filter(pk__gt=added.pk, deadline__isnull=False).exists()
    return bool(added.text or added.corrections or not is_replaced) and reaches_member(message)


def is_still_cancelled(message: Message) -> bool:
    need = need_of(message)
    if need is None or not (need.state == Need.State.WITHDRAWN or need.outcome == Need.Outcome.CANCELLED):
        return False
    return reaches_firm(message)


def is_outcome_owed(message: Message) -> bool:
    need = need_of(message)
    return need is not None and need.state == Need.State.CLOSED and message.owner in buyer_people(need)


def is_question_waiting(message: Message) -> bool:
    need = need_of(message)
    waiting = NeedQuestion.objects.waiting().filter(pk=fact(message, "question"))
    return need is not None and need.is_open and waiting.exists() and message.owner in buyer_people(need)


def is_partner_still_asked(message: Message) -> bool:
    asked = AnswerPartner.objects.filter(pk=fact(message, "partner"), confirmed_at=None)
    partner = asked.filter(answer__state=NeedAnswer.State.SUBMITTED).first()
    return partner is not None and int(partner.stamp) == fact(message, "stamp") and is_open_to_member(message)


def reaches_filer(message: Message) -> bool:
    case = ProcurementCase.objects.filter(pk=message.about_id).first()
    if case is None:
        return False
    if case.firm_id:
        return is_recipient(message.to, case.firm_id)
    if case.institution_id:
        return message.owner in agents_of(case.institution_id)
    return bool(case.filed_by.has_perm("market.view_procurementcase"))


ANNOUNCEMENT = kinds.register("market.announcement", _("New request or tender"), check=is_still_wanted)
CHANGE = kinds.register("market.change", _("Change to a request or tender"), check=is_change_current)
CANCELLATION = kinds.register("market.cancellation", _("Cancelled request or tender"), check=is_still_cancelled)
DEADLINE = kinds.register("market.deadline", _("Request deadline reached"), check=is_outcome_owed)
OUTCOME = kinds.register("market.outcome", _("Outcome of a request"), check=reaches_firm)
REOPENING = kinds.register("market.reopening", _("Reopened request or tender"), check=reaches_firm)
QUESTION = kinds.register("market.question", _("Question to a buyer"), check=is_question_waiting)
REPLY = kinds.register("market.reply", _("Buyer’s reply to a question"), check=is_open_to_member)
PARTNER_REQUEST = kinds.register("market.partner_request", _("Joint bid"), check=is_partner_still_asked)
PARTNER_CHANGE = kinds.register("market.partner_change", _("Joint bid"), check=is_open_to_member)
CASE_DECISION = kinds.register("market.case_decision", _("Decision on a reported purchase"), check=reaches_filer)
BUYER_DECLINED = kinds.register("market.buyer_declined", _("Declined buyer application"))

kinds.register_legacy(r"need/|need-(?!closed|question)|joint-|case/", is_still_with_firm)
