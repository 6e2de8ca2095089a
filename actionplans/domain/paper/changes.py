"""The old and new values of a correction, as ``PaperCorrection.changes`` stores them.

Each part has ``plans`` (whose history shows it), a ``digest`` of the values, and a title and lines in each language.
"""

import datetime as dt
import hashlib
import json
from collections.abc import Callable
from dataclasses import astuple
from typing import Any

from django.utils import translation
from django.utils.translation import gettext as _

from actionplans.domain.amendments.amendment_texts import line_in_words
from actionplans.domain.amendments.change_lines import share
from actionplans.domain.amendments.proposal_changes import amendment_changes, amendment_lines, as_row
from actionplans.domain.amendments.snapshots import (
    ACTIVITIES,
    BUDGET,
    PLAN,
    REPLACED,
    Change,
    Row,
    diff,
    plain,
    snapshot_of,
    values_of,
)
from actionplans.domain.paper.history import corrected_plan
from actionplans.models import ActionPlan, PaperCorrection
from council.models import Decision
from council.registries.subjects import ShownDifference
from council.registries.subjects.values import LANGUAGES
from persian.digits import localised
from persian.jalali import format_day, today
from persian.numbers import DASH

Kind = PaperCorrection.Kind


def changes_of(correction: PaperCorrection) -> list[Row]:
    """What applying the correction now would change."""
    if correction.revokes_amendment:
        return [revoked_amendment_part(correction.original)]
    if correction.kind == Kind.REVOKE:
        plans = correction.year.plans.exclude(approved_by=None).order_by("number")
        return [whole_part(plan, Kind.REVOKE) for plan in plans]
    if correction.plan is None:
        return [date_part(correction)]
    if correction.kind == Kind.AMEND:
        own = amended_part(correction.plan, correction.payload)
    else:
        own = whole_part(correction.plan, Kind(correction.kind))
    others = correction.year.plans.filter(pk__in=list(correction.weights)).order_by("number")
    return [own, *(amended_part(plan, {"weight": correction.weights[str(plan.pk)]}) for plan in others)]


def part(subject: object, plans: list[int], values: Any, lines: Callable[[], list[ShownDifference]]) -> Row:
    found: Row = {"plans": plans, "digest": hashlib.sha256(json.dumps(values, sort_keys=True).encode()).hexdigest()}
    for language in LANGUAGES:
        with translation.override(language):
            found[language] = {"title": str(subject), "lines": [astuple(line) for line in lines()]}
    return found


def values_in(changes: list[Change]) -> list[Any]:
    return [(change.key, change.field, change.before, change.after) for change in changes]


def amended_part(plan: ActionPlan, payload: Row) -> Row:
    changes = amendment_changes(plan.pk, snapshot_of(plan), payload)
    retired = payload.get(REPLACED, [])
    return part(plan, [plan.pk], values_in(changes), lambda: list(map(as_row, amendment_lines(changes, retired))))


def whole_part(plan: ActionPlan, kind: PaperCorrection.Kind) -> Row:
    """Every row of a plan that is added, struck or revoked, so that entering it again hides no old deadline."""
    rows = snapshot_of(plan)
    if not plan.is_draft and not plan.baselines.exists():  # its only version is being revoked
        rows |= {f"{ACTIVITIES}:{row.number}": values_of(ACTIVITIES, row) for row in plan.activities.all()}
    own = rows.pop(PLAN) | {"weight": plain(plan.weight)}
    for line in plan.fundings.pending().pledged_only() if plan.is_draft else plan.fundings.approved():
        rows[f"{BUDGET}:{line.pk}"] = values_of(BUDGET, line)
    changes = diff({}, rows) if plan.is_draft else diff(rows, {})

    def lines() -> list[ShownDifference]:
        weight = _("Weight %(weight)s") % {"weight": share(plan.weight)}
        first = ShownDifference(str(kind.label), "", *((DASH, weight) if plan.is_draft else (weight, DASH)))
        return [first, *map(as_row, amendment_lines(changes, ()))]

    return part(plan, [plan.pk], [own, values_in(changes)], lines)


def revoked_amendment_part(amendment: Decision) -> Row:
    plans = list(amendment.plan_proposals.order_by("plan").values_list("plan", flat=True))
    return part(
        amendment,
        plans,
        amendment.number,
        lambda: [ShownDifference(str(Kind.REVOKE.label), "", amendment.shown_text, DASH)],
    )


def date_part(correction: PaperCorrection) -> Row:
    old, new = correction.original.decided_on, dt.date.fromisoformat(correction.payload["decided_on"])
    plans = correction.year.plans.filter(approved_by__paper_minutes__isnull=False).values_list("pk", flat=True)
    return part(
        correction.year,
        list(plans),
        [plain(old), plain(new)],
        lambda: [ShownDifference(_("Date of the decision"), "", format_day(old), format_day(new))],
    )


def in_full(lines: list[ShownDifference]) -> str:
    return _("; ").join(map(line_in_words, lines))


def wording(correction: PaperCorrection) -> str:
    """The text of the second paper entry, in the active language.

    It has every old value, because a struck plan has no public history and can be typed again as a new one.
    """
    parts = [corrected_plan(correction, one) for one in correction.changes]
    sentences = [f"{one.title}: {in_full(one.lines)}." for one in parts]
    if correction.kind in (Kind.ADD, Kind.STRIKE):
        sentences[0] = f"{correction.get_kind_display()}: {parts[0].title}."
    if correction.revokes_amendment:
        sentences = [f"{correction.get_kind_display()}: {parts[0].lines[0].before}"]
    elif correction.kind == Kind.REVOKE:
        sentences = [f"{one.title}: {one.lines[0].before}. {in_full(one.lines[1:])}." for one in parts]
        sentences.insert(0, f"{correction.get_kind_display()}.")
    if correction.kind == Kind.STRIKE:
        weight, *rows = parts[0].lines
        sentences[0] += f" {weight.before}. {in_full(rows)}."
    return _(
        "Corrected by the office on %(day)s, in the entry of decision %(number)s. %(changes)s Reason: %(reason)s"
    ) % {
        "day": format_day(today()),
        "number": localised(correction.original.number),
        "changes": " ".join(sentences),
        "reason": correction.reason,
    }
