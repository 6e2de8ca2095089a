"""What the simulation knows apart from the portal, and plain readings of the rows to compare the portal with."""

import datetime as dt
from dataclasses import dataclass, field
from decimal import Decimal
from fractions import Fraction

from django.urls import reverse

from actionplans.models import ActionPlan, Activity, Baseline, Funding, Indicator
from actionplans.models.undecided import undecided
from council.models import Seat

DECIDED_FIELDS = {
    ActionPlan: [
        "title",
        "short_title",
        "objective",
        "lead_id",
        "weight",
        "approved_by_id",
        "stopped_by_id",
        "stopped_on",
    ],
    Activity: ["title", "weight", "start", "finish", "profile", "done_when"],
    Indicator: ["title", "target", "baseline_value", "unit", "level", "direction", "is_removed"],
    Funding: ["pledged", "approved"],
    Seat: ["person", "valid_from", "valid_to"],
}


@dataclass
class Matter:
    """What the council is asked, at whichever meeting. It is known by the title of its agenda item.

    ``links``: what staff attached, as ``{(act, primary key): payload}``. ``secrets``: words that were said or filed
    under it. ``shown``: the linked items as the voters last saw them.
    """

    title: str
    confidential_until: dt.date | None = None
    links: dict = field(default_factory=dict)
    secrets: list = field(default_factory=list)
    shown: dict | None = None
    editor: object = None
    had_links: bool = False


def admin_url(name, *args):
    return reverse(f"admin:{name}", args=args)


def editor_lines(plan):
    """The budget rows that the editor shows: an approved line is one, with all that is added to it."""
    rows, lines = list(plan.fundings.with_paid().order_by("pk")), {}
    for row in rows:
        if row.approved is not None and (first := lines.setdefault(row.institution_id, row)) is not row:
            first.approved += row.approved
            first.paid += row.paid
    pending = plan.proposals.filter(undecided(), act="amend").values_list("decision", flat=True)
    pledges = [row for row in rows if row.approved is None and row.raised_from is None]
    pledges = [row for row in pledges if not (row.institution_id in lines and row.decision_id in pending)]
    return sorted([*lines.values(), *pledges], key=lambda row: row.pk)


def decided_values():
    """Every value that a decision can change, as ``{(model, primary key, field): value}``."""
    return {
        (model, row["pk"], name): row[name]
        for model, names in DECIDED_FIELDS.items()
        for row in model.objects.values("pk", *names)
        for name in names
    }


def changes(before, after):
    return {key: (before.get(key), after.get(key)) for key in before | after if before.get(key) != after.get(key)}


def terms_of(matter):
    """What adopting the matter would put into force today."""
    terms = {}
    for (act, key), payload in matter.links.items():
        if act == "approve":
            terms[act, key] = plan_terms(ActionPlan.objects.get(pk=key))
        elif act == "pledge":
            terms[act, key] = Funding.objects.get(pk=key).pledged
        else:
            terms[act, key] = payload
    return terms


def plan_terms(plan):
    activities = sorted(plan.activities.values_list("title", "weight", "start", "finish"))
    return plan.title, plan.weight, activities, sorted(plan.indicators.current().values_list("target", flat=True))


def frozen_terms(baseline):
    activities = sorted(baseline.activities.values_list("title", "weight", "start", "finish"))
    return baseline.plan.title, baseline.weight, activities, sorted(baseline.targets.values_list("target", flat=True))


def holds(seat, day):
    return seat.valid_from <= day <= (seat.valid_to or day)


def verdict_on(report):
    return max(report.verifications.all(), key=lambda verification: verification.pk, default=None)


def counting(reports, day, *, verified):
    """The newest report up to the day that was not returned, or that was verified, with its verdict."""
    found = [(report, verdict_on(report)) for report in reports if report.as_of <= day]
    allowed = {"verified"} if verified else {"verified", None}
    found = [(report, verdict) for report, verdict in found if (verdict and verdict.verdict) in allowed]
    return max(found, key=lambda pair: (pair[0].as_of, pair[0].pk), default=(None, None))


def baseline_on(plan, day):
    baselines = list(Baseline.objects.filter(plan=plan).order_by("version"))
    if baselines and plan.year.approved_on and baselines[0].in_force_on <= plan.year.approved_on:
        day = max(day, baselines[0].in_force_on)
    return next((baseline for baseline in reversed(baselines) if baseline.in_force_on <= day), None)


def progress_of(plan, day):
    """Weight, planned, reported and verified percent by the published rules; None if the plan does not count yet."""
    baseline = baseline_on(plan, day)
    if baseline is None:
        return None
    planned = reported = verified = Fraction(0)
    last_day = min(day, plan.stopped_on or day)
    for row in baseline.activities.all():
        entries = list(row.activity.entries.prefetch_related("verifications"))
        share = Fraction(row.weight) / 100
        elapsed = Fraction((day - row.start).days + 1, (row.finish - row.start).days + 1)
        elapsed = int(day >= row.finish) if row.profile == "milestone" else elapsed
        planned += share * 100 * min(1, max(0, elapsed))
        entry, _verdict = counting(entries, last_day, verified=False)
        reported += share * Fraction(entry.percent if entry else 0)
        _entry, verdict = counting(entries, last_day, verified=True)
        verified += share * Fraction(verdict.percent if verdict else 0)
    return Fraction(baseline.weight), planned, reported, verified


def are_close(shown, exact):
    """Figures are published with two decimals, and as nothing where nothing was reported."""
    return all(
        abs(Fraction(Decimal(one or 0)) - other) <= Fraction(1, 200) for one, other in zip(shown, exact, strict=True)
    )
