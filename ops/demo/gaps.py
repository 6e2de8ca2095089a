"""Market gaps of the live demo: found in spring, and closed once the work on them is verified as finished."""

from typing import Any

from django.utils import translation

from actionplans.models import ActionPlan, ProgressEntry
from council.models import ProgramYear
from market.models import Finding
from market.services.findings import accept_finding, add_finding, close_finding, link_plan
from ops.demo import dates
from ops.demo.context import Demo
from ops.demo.progress import VERIFIED_AFTER
from persian.cities import city_name
from persian.jalali import today


def address_gaps(demo: Demo, year: ProgramYear) -> None:
    """Each ``gap`` of ``live.toml`` concerns another town every year. It stays open if its activity is unfinished."""
    day = dates.day_in(year.year, 2, 15)
    towns = demo.content.content.get("towns", [])
    if day >= demo.today:
        return
    for number, (place, row) in enumerate(demo.content.rows("gap")):
        plan = place.find(row, "plan", year.plans.filter(number=row["plan"]))
        with demo.on(day):
            gap = add_gap(demo, plan, row, towns[(year.year + number) % len(towns)] if towns else "")
        reports = ProgressEntry.objects.verified().filter(activity__plan=plan, activity__number=row["activity"])
        if proof := reports.filter(percent=100).first():
            with demo.on(proof.as_of + VERIFIED_AFTER, hour=13):
                close_finding(finding=gap, entry=proof, note=proof.narrative, by=demo.user("facilitator"))


def add_gap(demo: Demo, plan: ActionPlan, row: dict[str, Any], town: str) -> Finding:
    by = demo.user("facilitator")
    texts = {name: row[name].replace("{town}", town) for name in ("title", "text")}
    with translation.override("en"):
        texts |= {name: row[name].replace("{town}", city_name(town)) for name in ("title_en", "text_en")}
    gap = Finding(
        kind=Finding.Kind.GAP,
        severity=Finding.Severity.MEDIUM,
        origin=Finding.Origin.FIRM,
        identified_on=today(),
        owner_institution=plan.lead,
        is_sample=True,
        **texts,
        **demo.pair("source_text", "gap source"),
    )
    gap.full_clean(exclude=["number"])
    add_finding(finding=gap, by=by)
    accept_finding(finding=gap, by=by)
    link_plan(finding=gap, plan=plan, by=by)
    return gap
