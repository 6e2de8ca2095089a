"""Payers whom the treasurer matched to a member.

A keyed hash of the name points to the payment that it was confirmed for. So no name is stored, the match follows a
merge, and reversing the payment forgets it.
"""

from collections.abc import Iterable, Mapping

from django.db.models import CharField
from django.db.models.functions import Cast
from django.utils.crypto import salted_hmac

from dues.domain.balances import Account
from dues.models import Payment
from filing.models import ListWord
from members.models import Firm
from spreadsheets.importing.saved_answers import recall_words, remember
from spreadsheets.importing.spec import Answers

KEY = "dues.payers"
COLUMN = "member"


def digest(name: str) -> str:
    return salted_hmac(KEY, name, algorithm="sha256").hexdigest()


def remembered_payers(accounts: Iterable[Account]) -> dict[str, Firm]:
    """By the ``digest`` of the name. One query."""
    firms = {str(payment.pk): account.subject.firm for account in accounts for payment in account.received}
    return {name: firms[pk] for name, pk in recall_words(KEY).get(COLUMN, {}).items() if pk in firms}


def remember_payers(payments: Mapping[str, Payment]) -> None:
    remember(KEY, Answers(words={COLUMN: {digest(name): str(payment.pk) for name, payment in payments.items()}}))


def forget_payers(firms: list[Firm]) -> None:
    payments = Payment.objects.filter(charge__firm__in=firms).values(text=Cast("pk", CharField()))
    ListWord.objects.filter(of=KEY, meaning__in=payments).delete()
