"""Questions and answers on an open request. Both are published once the buyer answers."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from filing.services import record_change
from market.models import Need, NeedQuestion
from market.notifications.explaining import tell_asker, tell_of_question
from market.services.answers import require_able
from market.services.needs import lock_need
from members.models import Firm
from members.services.states import lock_firm
from persian.jalali import format_day
from persian.text import normalise

ASKED = "asked"
ANSWERED = "answered"


@transaction.atomic
def ask_question(*, need: Need, firm: Firm, text: str, by: User) -> NeedQuestion:
    """Save a question and notify the buyer. Idempotent for the same firm and text.

    Raises ValidationError after the deadline for questions, or if the firm may not bid.
    """
    need = lock_need(need)
    text = normalise(text)
    require_questions(need)
    require_able(need, lock_firm(firm), by)
    if there := need.questions.filter(firm=firm, text=text).first():
        return there
    question = NeedQuestion(need=need, firm=firm, text=text, asked_by=by)
    question.full_clean()
    question.save()
    record_change(question, by=by, old="", new=ASKED, why=text)
    question.delivery = tell_of_question(question)
    return question


def require_questions(need: Need) -> None:
    """Raises ValidationError when nobody may ask about the need at this moment."""
    if need.takes_questions:
        return
    if need.is_open and need.questions_until:
        text = _("The deadline for questions was %(day)s.") % {"day": format_day(need.questions_until)}
        raise ValidationError(text, code="over")
    raise ValidationError(_("Questions about this request cannot be asked here."), code="closed")


@transaction.atomic
def answer_question(*, need: Need, question: int, text: str, by: User) -> NeedQuestion:
    """Publish an answer, which cannot be changed. ``question`` is its id. Raises ValidationError."""
    need = lock_need(need)
    text = normalise(text)
    asked = need.questions.select_related("asked_by", "firm").filter(pk=question).first()
    if asked is None:
        raise ValidationError(_("This question does not belong to this request."), code="unknown")
    if asked.answered_at:
        if asked.answer == text:
            return asked
        words = _("This question has since been answered, and the answer is on the page. Use an addendum to add to it.")
        raise ValidationError(words, code="answered")
    if not need.is_open:
        raise ValidationError(_("The deadline has passed, so it is too late to answer."), code="over")
    asked.need = need
    asked.answer = text
    asked.answered_by = by
    asked.answered_at = timezone.now()
    asked.full_clean()
    asked.save(update_fields=["answer", "answered_by", "answered_at"])
    record_change(asked, by=by, old=ASKED, new=ANSWERED, why=text)
    asked.delivery = tell_asker(asked)
    return asked
