"""The columns that say how a report or reading was judged."""

from collections import defaultdict
from typing import Any

from django.db.models import Case, OuterRef, Subquery, Value, When
from django.db.models.functions import Coalesce
from django.utils import timezone
from django.utils.translation import gettext_noop

from actionplans.models import Verification
from filing.withholding import Withheld
from opendata.fields import flag

WAITING = "waiting"
WITHDRAWN = flag(
    "withdrawn", gettext_noop("Whether it counts as returned because the secretariat withdrew it or undid its import.")
)
REPLACED = flag(
    "replaced", gettext_noop("Whether it counts as returned because a later one for the same date replaced it.")
)
UNJUDGED = {
    "verified_percent": None,
    "verified_value": None,
    "judged_on": None,
    "reason": "",
    "withdrawn": False,
    "import_undone": False,
}


def with_verdict(rows: Any) -> Any:
    """Add ``replaced``, ``is_retracted`` and ``verdict``. A replaced row counts as returned, so none adds it up."""
    latest = Verification.objects.filter(**{rows.verification_field: OuterRef("pk")}).order_by("-pk")
    unjudged = Case(When(rows.correction_exists(), then=Value(Verification.Verdict.RETURNED)), default=Value(WAITING))
    return rows.with_retracted().annotate(
        replaced=rows.replaced_condition(), verdict=Coalesce(Subquery(latest.values("verdict")[:1]), unjudged)
    )


def verdict_columns(link: str, keys: list[int], withheld: Withheld) -> dict[int, dict[str, Any]]:
    """By the key of each ``entry`` or ``reading``. ``reason`` and ``judged_on`` are the supervisor's alone."""
    verdicts = Verification.objects.filter(**{f"{link}__in": keys}).order_by("pk")
    rows = verdicts.values("pk", link, "percent", "value", "reason", "at", "is_undo", "is_withdrawal")
    found: dict[int, dict[str, Any]] = defaultdict(UNJUDGED.copy)
    for row in withheld.mask_values(Verification, rows):
        columns = found[row[link]]
        columns.update(verified_percent=row["percent"], verified_value=row["value"])
        columns.update(withdrawn=row["is_undo"], import_undone=row["is_undo"] and not row["is_withdrawal"])
        if not row["is_undo"]:
            columns.update(judged_on=timezone.localdate(row["at"]), reason=row["reason"])
    return found
