"""A need that was decided becomes one case of the procurement evidence, and each leads to the other."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from filing.corrections import CORRECTED
from filing.services import record_change
from market.models import Need, ProcurementCase
from market.notifications.needs import tell_cancelled, tell_restored
from market.services.cases import file_case
from market.services.needs import check_day, lock_need
from persian.text import search_key

Winner, Outcome = ProcurementCase.Winner, Need.Outcome
OUTCOMES = {
    Winner.LOCAL: Outcome.LOCAL,
    Winner.OTHER_PROVINCE: Outcome.OUTSIDE,
    Winner.ABROAD: Outcome.OUTSIDE,
    Winner.CANCELLED: Outcome.CANCELLED,
    Winner.UNKNOWN: Outcome.UNKNOWN,
}


@transaction.atomic
def report_need(*, need, by, institution=None, **facts):
    """File the purchase as a case; gives it, submitted. ``facts`` as ``file_case`` takes them, without the filer.

    ``institution``: the buyer itself files it; None: the office of staff. One case of a need, under its lock.
    Raises ValidationError.
    """
    need = lock_need(need)
    if need.state != Need.State.DECIDED:
        text = _("The request’s status is “%(state)s”. Record its outcome first.")
        raise ValidationError(text % {"state": need.get_state_display()}, code="wrong_state")
    if has_case(need):
        raise ValidationError(
            _("This request has already been reported as case %(case)s.") % {"case": need.case}, code="twice"
        )
    case = file_case(by=by, institution=institution, buyer=buyer_among(need), **facts)
    follow_case(need, case, by=by)
    if need.is_sample and not case.is_sample:
        case.is_sample = True
        case.save(update_fields=["is_sample"])
    need.case = case
    need.save(update_fields=["case"])
    record_change(need, by=by, old=need.state, new=need.state, why=f"case {case.code}")
    return case


def has_case(need):
    """After its case was rejected, a request can be reported again."""
    return bool(need.case_id) and need.case.state != ProcurementCase.State.REJECTED


def contradicts(need, winner):
    """Whether a case with this winner cannot be true of the request's outcome."""
    if (winner == Winner.CANCELLED) != (need.outcome == Outcome.CANCELLED):
        return True
    return need.outcome == Outcome.LOCAL and winner in ProcurementCase.OUTSIDE


def follow_case(need, case, *, by):
    """A locked request takes amount and date from its case, a tender its outcome too. Raises ValidationError.

    The outcome of a request changes only by reopening it, because the bidders were told of it.
    """
    facts = {"outcome": need.outcome, "decided_on": case.decided_on}
    if need.is_state_purchase:
        facts |= {"outcome": OUTCOMES[case.winner], "why": case.text or need.why}
        if facts["outcome"] != need.outcome and not case.text:
            facts["why"] = str(Winner(case.winner).label)
    elif contradicts(need, case.winner):
        text = _("This contradicts the recorded outcome of the request: %(outcome)s.")
        raise ValidationError({"winner": text % {"outcome": need.get_outcome_display()}})
    facts["amount"] = None if facts["outcome"] == Outcome.CANCELLED else case.amount
    changed = {name: value for name, value in facts.items() if getattr(need, name) != value}
    if not changed:
        return
    if "decided_on" in changed:
        check_day(need, case.decided_on)
    was_cancelled = need.outcome == Outcome.CANCELLED
    for name, value in changed.items():
        setattr(need, name, value)
    need.row_version += 1
    need.changed_at = timezone.now()
    need.save(update_fields=[*changed, "row_version", "changed_at"])
    record_change(need, by=by, old=need.state, new=CORRECTED, why=f"case {case.code}")
    if changed.get("outcome") == Outcome.CANCELLED:
        tell_cancelled(need)
    elif was_cancelled and "outcome" in changed:
        tell_restored(need)


def buyer_among(need):
    """The buyer where it is one of the institutions; a state purchase may be told by another."""
    is_own = not need.buyer_name or search_key(need.buyer_name) == search_key(need.institution.name)
    return need.institution if is_own else None
