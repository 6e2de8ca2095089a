"""Let the submitter correct a procurement report until staff review it."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from accounts.models import User
from filing.audit.labels import column_in_words
from filing.corrections import CORRECTED
from filing.services import record_change
from market.models import CaseEvidence, Need, ProcurementCase
from market.services.cases import MOST_EVIDENCE, CaseChanged, keep_keys, lock_case, require_facts
from market.services.need_cases import follow_case
from market.services.needs import lock_need
from persian.jalali import format_day
from persian.numbers import rial


@transaction.atomic
def correct_case(
    *, case: ProcurementCase, by: User, seen: int | None, reasons: Any = (), files: Any = (), **facts: Any
) -> ProcurementCase:
    """Save the changes and record the former values in the case's history, which staff read.

    ``facts`` as ``file_case`` takes them, without the filer. Staff who have the page open are told that it changed.
    Raises ValidationError by field, CaseChanged after a concurrent edit.
    """
    case = lock_case(case)
    require_unseen(case)
    former = values_of(case)
    buyer_name = case.buyer_name
    for name, value in facts.items():
        setattr(case, name, value)
    differs = [
        f"{name}: {former[name]} → {value}" for name, value in values_of(case, reasons).items() if value != former[name]
    ]
    new = [file for file in files if not case.evidence.filter(file=file).exists()]
    if not differs and not new:
        return case
    if case.row_version != seen:
        text = _("A colleague has corrected this report since you opened it. Open it again and compare.")
        raise CaseChanged(text, code="changed")
    if case.buyer_name != buyer_name:
        case.buyer = None  # the link was based on the old name
    require_facts(case, reasons)
    if case.evidence.count() + len(new) > MOST_EVIDENCE:
        raise ValidationError({"upload": _("This case already has the maximum number of documents.")}, code="full")
    keep_keys(case)
    case.row_version += 1
    case.full_clean()
    case.save()
    case.reasons.set(reasons)
    if need := Need.objects.filter(case=case).first():
        follow_case(lock_need(need), case, by=by)
    for file in new:
        CaseEvidence.objects.create(case=case, file=file, added_by=by)
    record_change(case, by=by, old=case.state, new=CORRECTED, why="\n".join(differs))
    return case


def require_unseen(case: ProcurementCase) -> None:
    """Raises ValidationError once staff have looked at the case."""
    if case.state != ProcurementCase.State.SUBMITTED:
        text = _("Staff have already reviewed this report. Tell the secretariat what is wrong, quoting code %(code)s.")
        raise ValidationError(text % {"code": case.code}, code="looked_at")


def values_of(case: ProcurementCase, reasons: Any = None) -> dict[str, str]:
    """The submitted values with their labels, in Persian as the history stores them."""
    with translation.override("fa"):
        shown = {
            "buyer_name": case.buyer_name,
            "need_number": case.need_number or "—",
            "category": case.category,
            "decided_on": format_day(case.decided_on),
            "amount": rial(case.amount),
            "winner": case.get_winner_display(),
            "claimed_supply": case.get_claimed_supply_display(),
            "reasons": "؛ ".join(map(str, case.reasons.all() if reasons is None else reasons)) or "—",
            "text": case.text or "—",
            "firm_agrees": _("Yes") if case.firm_agrees else _("No"),
        }
        label = case._meta.label_lower
        return {str(column_in_words(label, name)): str(value) for name, value in shown.items()}
