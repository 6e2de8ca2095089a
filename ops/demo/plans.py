"""The years of the live demo, their draft plans, and the budgets' payments."""

import datetime as dt
from typing import Any

from actionplans.models import ActionPlan, Activity, Funding, Indicator
from actionplans.registries.beginnings import inherit
from actionplans.services import record_payment
from actionplans.services.drafts import Draft, write_drafts
from actionplans.services.opening import OF_PLAN, next_indicator
from core.data_files.files import made
from council.models import ProgramYear
from filing.services import record_change
from ops.demo import dates
from ops.demo.context import Demo, pick
from ops.demo.progress import pace_of
from ops.loading.council import Place
from persian import jalali

INSTALMENTS = {2: 20, 5: 25, 8: 25, 11: 25}  # percent of a commitment, by month
RECEIPT = "receipt.txt"


def drafting_day(demo: Demo, number: int) -> dt.date:
    """In Bahman of the year before. Next year's plans are drafted earlier if that is still to come."""
    return min(dates.day_in(number - 1, 11, 20), dates.working_day(demo.days_ago(14)))


def open_sample_year(demo: Demo, number: int) -> ProgramYear:
    year = ProgramYear(year=number, ordinal=demo.base.ordinal + demo.years.index(number) + 1, is_sample=True)
    year.verification_interval = 3 if number < jalali.year_of(demo.today) else 1
    year.full_clean()
    year.save(force_insert=True)
    with demo.on(drafting_day(demo, number)):
        record_change(year, by=demo.user("staff"), old="", new=year.state)
    return year


def draft_plans(demo: Demo, year: ProgramYear) -> None:
    """Each plan of ``live.toml`` follows the previous year's plan with its number."""
    earlier = {plan.number: plan for plan in demo.previous(year).plans.select_related("year")}
    with demo.on(drafting_day(demo, year.year)):
        drafts = [
            draft_of(demo, year, place.find(row, "number", earlier), place, row)
            for place, row in demo.content.rows("plan")
        ]
        for plan in write_drafts(year=year, drafts=drafts, by=demo.user("facilitator")):
            inherit(plan, demo.user("facilitator"))


def draft_next_year(demo: Demo) -> None:
    draft_plans(demo, open_sample_year(demo, demo.years[-1]))


def draft_of(demo: Demo, year: ProgramYear, earlier: ActionPlan, place: Place, row: dict[str, Any]) -> Draft:
    inherited = {name: getattr(earlier, name) for name in OF_PLAN} | {"from_source": "", "is_sample": True}
    followed = {indicator.number: indicator for indicator in earlier.indicators.all()}
    is_first = earlier.year == demo.base  # later years number the chosen indicators from 1
    for at, given in place.each(row, "indicator"):
        at.find(given, "activity", dict(enumerate(row["activity"], 1)))  # refuses an unknown one
    plan = ActionPlan(number=earlier.number, copied_from=earlier, weight=row["weight"], **inherited)
    vars(plan)["_history_user"] = demo.user("facilitator")  # there is no request to name the author
    return Draft(
        plan,
        sections=list(earlier.sections.all()),
        partners=list(earlier.partners.all()),
        activities=[activity_of(year, activity) for activity in row["activity"]],
        indicators=[
            indicator_of(at.known(given["follows"] if is_first else number, followed), given)
            for number, (at, given) in enumerate(place.each(row, "indicator"), 1)
        ],
        fundings=[funding_of(demo, year, at, given) for at, given in place.each(row, "funding")],
    )


def activity_of(year: ProgramYear, row: dict[str, Any]) -> Activity:
    start = jalali.month_bounds(year.year, row["months"][0])[0]
    finish = jalali.to_gregorian(year.year, row["months"][-1], 20)
    activity: Activity = made(Activity, row, start=start, finish=finish)
    return activity


def indicator_of(earlier: Indicator, row: dict[str, Any]) -> Indicator:
    indicator = next_indicator(earlier)
    indicator.target = row["target"] if "target" in row else indicator.baseline_value + row.get("gain", 0)
    return indicator


def funding_of(demo: Demo, year: ProgramYear, place: Place, row: dict[str, Any]) -> Funding:
    funding: Funding = made(
        Funding,
        row,
        institution=demo.loading.institution(place.at("institution"), row["institution"]),
        pledged=demo.price(row["amount"], year.year),
        pledged_on=jalali.today(),
    )
    return funding


def pay_budgets(demo: Demo, year: ProgramYear) -> None:
    """Four instalments a commitment; a slow plan draws less of each. Five in six have a receipt."""
    fundings = list(Funding.objects.filter(plan__year=year, approved__isnull=False).select_related("plan__year"))
    has_receipt = (demo.loading.folder / "evidence" / RECEIPT).is_file()
    receipt = demo.loading.paper(demo.content, {"file": RECEIPT}) if has_receipt else None
    for number, (month, percent) in enumerate(INSTALMENTS.items(), 1):
        for funding in fundings:
            day = dates.day_in(year.year, month, pick(3, 22, funding.key, month))
            share = round((percent + pick(-4, 1, funding.key, month)) * pace_of(demo, funding.plan))
            if day < demo.today:
                with demo.on(day + dt.timedelta(days=1)):
                    record_payment(
                        funding=funding,
                        amount=funding.pledged * share // 100,
                        paid_on=day,
                        note=demo.text("instalment", number=number),
                        file=None if pick(1, 6, funding.key, month, "receipt") == 1 else receipt,
                        by=demo.user("facilitator"),
                    )
