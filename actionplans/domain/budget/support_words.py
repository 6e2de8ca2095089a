"""Sums of payments in words. Support in kind is named apart from cash, and so is what came before its approval."""

from collections.abc import Callable

from actionplans.domain.budget.money import Sums
from actionplans.models import Funding
from core.governance import gettext as _
from core.governance import gettext_lazy
from persian.numbers import rial_in_words

Write = Callable[[int], str]
KIND_TITLES = {"paid_cash": gettext_lazy("Paid in cash"), "paid_in_kind": gettext_lazy("Provided in kind")}


def support_words(cash: int, in_kind: int, write: Write = rial_in_words) -> str:
    """“3 million rials paid in cash and 2 million rials provided in kind”, without the one that is 0."""
    amounts = {"cash": write(cash), "in_kind": write(in_kind)}
    if cash and in_kind:
        return _("%(cash)s paid in cash and %(in_kind)s provided in kind") % amounts
    return (_("%(in_kind)s provided in kind") if in_kind else _("%(cash)s paid in cash")) % amounts


def in_kind_note(sums: Sums, write: Write = rial_in_words) -> str:
    """What follows a figure that adds up cash and kind. Empty if it is all cash."""
    if not sums.paid_in_kind:
        return ""
    if not sums.paid_cash:
        return _("all in kind")
    return _("including %(amount)s in kind") % {"amount": write(sums.paid_in_kind)}


def advance_label(kind: str) -> str:
    if kind == Funding.Kind.IN_KIND:
        return _("Provided in kind before the council approved it")
    return _("Paid before the council approved it")


def advance_notes(sums: Sums, write: Write = rial_in_words) -> list[str]:
    """Without full stops. Empty once the council has approved all that was paid."""
    advances = {Funding.Kind.CASH: sums.advance_cash, Funding.Kind.IN_KIND: sums.advance_in_kind}
    return [f"{advance_label(kind)}: {write(rials)}" for kind, rials in advances.items() if rials]


def advance_sentences(sums: Sums, write: Write = rial_in_words) -> str:
    return " ".join(f"{note}." for note in advance_notes(sums, write))


def budget_sentences(sums: Sums, write: Write = rial_in_words) -> str:
    """What was approved and given so far. No recorded payment is not a payment of 0."""
    amounts = {"approved": write(sums.approved), "paid": write(sums.paid)}
    if not sums.paid:
        return _("The council approved %(approved)s. No payments recorded.") % amounts
    advances = advance_sentences(sums, write)
    if not (sums.paid_in_kind or advances):
        return _("Of the %(approved)s approved by the council, %(paid)s has been paid.") % amounts
    approved = _("The council approved %(approved)s.") % amounts if sums.approved else ""
    given = _("Support received: %(support)s.") % {"support": support_words(sums.paid_cash, sums.paid_in_kind, write)}
    return " ".join(filter(None, [approved, given, advances]))
