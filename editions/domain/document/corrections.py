"""Corrections and revocations of a year's published plans, meetings and decisions."""

from typing import Any

from django.db.models import Q
from django.utils import timezone

from council.models import Decision, ProgramYear, Revocation
from editions.domain.document.values import day
from filing.models import ValueCorrection
from persian.jalali import today

KINDS = {
    "actionplans.actionplan": "plan",
    "actionplans.activity": "activity",
    "actionplans.indicator": "indicator",
    "council.meeting": "meeting",
    "council.decision": "decision",
}


def correction_rows(year: ProgramYear) -> list[dict[str, Any]]:
    """By subject and day; texts as they are, days in ISO form. Two queries.

    A confidential decision is left out: a correction would reveal its text.
    """
    keys = Q(object_key__startswith=f"{year.year}/") | Q(object_key__startswith=f"{year.year}-")
    closed = Decision.objects.filter(confidential_until__gte=today()).values("pk")
    slips = ValueCorrection.objects.filter(keys, model__in=KINDS).exclude(model="council.decision", row_id__in=closed)
    revocations = Revocation.objects.filter(decision__agenda_item__meeting__year=year).select_related("decision")
    rows = [slip_row(row) for row in slips] + [revocation_row(row) for row in revocations.exclude(decision__in=closed)]
    return sorted(rows, key=lambda row: (row["subject"], row["on"], row["field"] or "", row["value"] or ""))


def slip_row(row: ValueCorrection) -> dict[str, Any]:
    return {
        "about": "corrected",
        "kind": KINDS[row.model],
        "subject": row.object_key,
        "field": row.field,
        "former": row.public_former,
        "value": row.public_value,
        "on": day(timezone.localdate(row.at)),
        "reason": row.reason,
    }


def revocation_row(row: Revocation) -> dict[str, Any]:
    return {
        "about": "revoked",
        "kind": "decision",
        "subject": row.decision.number,
        "field": None,
        "former": None,
        "value": None,
        "on": day(timezone.localdate(row.at)),
        "reason": row.reason,
    }
