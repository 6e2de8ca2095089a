"""Choices of accounts in which two people of one name can be told apart."""

from collections import Counter
from collections.abc import Iterator
from typing import Any

from django.db.models import QuerySet
from django.forms.models import ModelChoiceIterator

from accounts.models import User
from persian.direction import contact
from persian.text import search_key


class AccountChoices(ModelChoiceIterator):
    """Adds the email address or mobile number to a name that is listed twice."""

    def __iter__(self) -> Iterator[tuple[Any, str]]:
        choices: list[tuple[Any, str]] = list(super().__iter__())
        counts = Counter(search_key(str(label)) for _value, label in choices)
        for value, label in choices:
            is_shared = value and counts[search_key(str(label))] > 1
            yield value, f"{label} ({contact(value.instance.get_username())})" if is_shared else label


def offer_accounts(field: Any, accounts: QuerySet[User]) -> None:
    field.iterator = AccountChoices
    field.queryset = accounts
