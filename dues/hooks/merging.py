"""What becomes of dues when two records of a firm are merged."""

from itertools import product

from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from dues.domain.balances import Account, account_of, accounts_of
from dues.models import MONTHS, Charge, Payment, Receipt, Reversal
from dues.services.accounts import lock_accounts
from filing.services import record_change
from members.registries.merging import Merge, OnePer, register
from persian import clock
from persian.numbers import rial


def waivers_of(account: Account) -> list[Payment]:
    return [payment for payment in account.counting if payment.is_waiver]


def outcomes(first: Charge, second: Charge) -> dict[str, Account]:
    """Each different account that could result: one record's fee, all money, and the waivers of either, both or none.

    The first is the fee and the waivers of ``first``.
    """
    accounts = accounts_of([first, second])
    money = [payment for account in accounts for payment in account.counting if not payment.is_waiver]
    found: dict[tuple[int, int], tuple[str, Account]] = {}
    for whose, (own, other) in product(("own", "other", "both", "none"), (accounts, accounts[::-1])):
        standing = {"own": [own], "other": [other], "both": accounts, "none": []}[whose]
        result = Account(own.subject, own.fee, money + [waiver for one in standing for waiver in waivers_of(one)])
        if whose == "own" or result.waived <= result.fee:
            found.setdefault((result.fee, result.waived), (f"{own.subject.pk}:{whose}", result))
    return dict(found.values())


def balance_text(account: Account) -> str:
    if account.credit:
        text = _("fee %(fee)s, waived %(waived)s, refund due %(balance)s")
    else:
        text = _("fee %(fee)s, waived %(waived)s, left to pay %(balance)s")
    balance = account.credit or account.outstanding
    return text % {"fee": rial(account.fee), "waived": rial(account.waived), "balance": rial(balance)}


def after_text(account: Account) -> str:
    return _("After the merge: %(balance)s.") % {"balance": balance_text(account)}


def variants(first: Charge, second: Charge) -> dict[str, str]:
    results = outcomes(first, second)
    return {key: after_text(account) for key, account in results.items()} if len(results) > 1 else {}


def summary(first: Charge, second: Charge) -> str:
    title = _("Both were charged: %(dues)s") % {"dues": first.schedule}
    before = [
        _("Record %(code)s now: %(balance)s.")
        % {"code": f"\u2068{one.subject.firm.tracking_code}\u2069", "balance": balance_text(one)}
        for one in accounts_of([first, second])
    ]
    result, *others = outcomes(first, second).values()
    return " ".join([f"{title}.", *before, _("Which fee and waiver stand?") if others else after_text(result)])


def rank(charge: Charge) -> tuple[bool, int]:
    """A fee that was cancelled as a duplicate comes last. The record that joined earlier owes more of the year."""
    account = account_of(charge)
    return account.fee > account.waived, charge.months or MONTHS


def version(charge: Charge) -> tuple[int, int, int]:
    account = account_of(charge)
    return account.fee, account.waived, account.paid


def reverse_dropped_waivers(retained: Charge, other: Charge, merge: Merge) -> None:
    own, others = map(waivers_of, accounts_of([retained, other]))
    dropped = {"other": own, "both": [], "none": own + others}.get(merge.variant.partition(":")[2], others)
    with translation.override(merge.keep.language):
        reason = _("The records were merged.")
    for waiver in dropped:
        Reversal.objects.create(payment=waiver, reason=reason, by=merge.by or waiver.recorded_by, at=clock.now())
        record_change(waiver, by=merge.by, old="recorded", new="reversed")


def join_charges(retained: Charge, other: Charge, merge: Merge) -> None:
    """Payments cannot be edited, so the other charge stays and points to the one for which they now count."""
    lock_accounts([retained.pk, other.pk], [])
    reverse_dropped_waivers(retained, other, merge)
    Charge.objects.filter(merged_into=other).update(merged_into=retained)
    Charge.objects.filter(pk=other.pk).update(merged_into=retained)
    Receipt.objects.filter(charge=other).update(charge=retained)
    is_behind = Charge.objects.filter(pk=retained.pk, reminder_stage__lt=other.reminder_stage)
    is_behind.update(reminder_stage=other.reminder_stage)  # nobody gets a fourth reminder


def register_rules() -> None:
    register(
        "dues.Charge.firm",
        OnePer(
            fields=("schedule",),
            rank=rank,
            settle=join_charges,
            subject=summary,
            variants=variants,
            version=version,
            outcome=gettext_lazy("The fee is charged once, and the payments of both records count towards it."),
        ),
    )
