"""Money received, in “Recent activity”. It is only counted: who paid is on the list of payments."""

from collections.abc import Collection

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from accounts.models import User
from accounts.registries.activity import Record, Topic, register, rows_with
from dues.models import Payment


def find_payments(keys: Collection[str], user: User) -> dict[str, Record]:
    rows = Payment.objects.visible_to(user).received().values_list("pk", flat=True)
    unnamed = Record("", reverse("admin:dues_payment_changelist"))
    return {str(pk): unnamed for pk in rows_with(rows, "pk", keys)}


def register_topics() -> None:
    payments = Topic(
        title=_("Dues and fees received"),
        icon="payment",
        model=Payment,
        new="recorded",
        find=find_payments,
        permissions=("dues.view_payment",),
        module="dues",
        names_author=True,
    )
    register(45, payments)
