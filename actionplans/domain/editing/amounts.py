"""Turns the one amount typed for an approved budget line into the rows of an amendment."""

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from actionplans.domain.amendments.snapshots import BUDGET, FIELDS, Row
from actionplans.domain.budget.budget_lines import LINE, LOWERED_FROM, RAISED_FROM
from actionplans.domain.editing.workspace import ADDED, PARTS
from council.models import Institution
from persian.numbers import rial


def build_increases(line: Row, rials: int) -> list[Row]:
    """The rows that bring the line up to ``rials``. Those that are already proposed are reused."""
    more = rials - line["pledged"]
    added = line[ADDED]
    if more <= 0:
        return []
    if sum(row["pledged"] for row in added) == more and not is_outdated(line):
        return list(added)
    new = {name: line[name] for name in FIELDS[BUDGET]} | {"pledged_on": None}
    row = next((row for row in added if row["pledged_on"] is None), new)  # a dated pledge keeps its amount
    return [row | {"pledged": more, RAISED_FROM: line["pledged"]}]


def is_outdated(line: Row) -> bool:
    """Whether another decision has changed the line since its increase was proposed."""
    return any(row[RAISED_FROM] not in (None, line["pledged"]) for row in line.get(ADDED, []))


def build_reductions(line: Row, rials: int) -> list[Row]:
    """The cuts that bring the line down to ``rials``: newest row first, and none below its payments."""
    rows = []
    less = line["pledged"] - rials
    for part in reversed(line[PARTS]):
        cut = min(less, part["amount"] - part["paid"])
        if cut > 0:
            amounts = {"before": part["amount"], "after": part["amount"] - cut, LOWERED_FROM: line["pledged"]}
            rows.append({"id": part["id"], "institution": line["institution"], LINE: line[PARTS][0]["id"], **amounts})
            less -= cut
    return rows


def require_paid_covered(line: Row, rials: int) -> None:
    paid = sum(part["paid"] for part in line[PARTS])
    if rials < min(paid, line["pledged"]):
        text = _("%(institution)s has already paid %(paid)s. The amount cannot be lower than that.")
        institution = Institution.objects.get(pk=line["institution"])
        raise ValidationError(text % {"institution": institution, "paid": rial(paid)})
