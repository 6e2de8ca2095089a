"""Messages about questions: to the buyer, and the reply to the firm that asked."""

from django.utils.translation import gettext_lazy as _

from market.domain.needs.people import as_recipients, audience_for, buyer_people
from market.models import NeedQuestion
from market.notifications import message_kinds as kinds
from market.notifications.composing import Composer, keyed
from post.outcome import Outcome, queue


def tell_of_question(question: NeedQuestion) -> Outcome:
    need = question.need
    subject = _("A question about your request: %(need)s")
    composer = Composer(need)
    return queue(
        composer.write(
            kinds.QUESTION,
            "said",
            subject,
            to,
            key=f"need-question/{need.pk}/{question.pk}/{to.key}",
            context={"text": question.text},
            facts={"question": question.pk},
            author=question.asked_by,
        )
        for to in as_recipients(buyer_people(need))
    )


def tell_asker(question: NeedQuestion) -> Outcome:
    """The outcome does not name the firm, because the buyer must not learn who asked."""
    need = question.need
    firm = question.firm
    subject = _("The buyer answered your question: %(need)s")
    composer = Composer(need)
    context = {"text": question.text, "answer": question.answer}
    return queue(
        composer.write(kinds.REPLY, "said", subject, to, key=key, firm=firm, context=context, author=question.asked_by)
        for key, to in keyed(f"need-answer/{need.pk}/{question.pk}", audience_for(need, [firm]).of(firm))
    )
