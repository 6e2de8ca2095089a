"""A plan across years: the strip of years, and each indicator's verified values against its targets. No query here."""

from decimal import Decimal
from typing import Any

from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from actionplans.arithmetic import PlanFigures
from actionplans.facts_read import year_timing
from actionplans.indicator_links import reads_alike
from actionplans.models import ActionPlan, Indicator
from actionplans.money import Sums
from actionplans.status_text import benchmark
from core.charts.bars import meter
from core.charts.targets import Column, target_chart
from persian.numbers import BILLION, MILLION, rial_in_words
from reports.pages.addresses import Addresses
from reports.pages.status import is_final, plan_status
from reports.pages.words import Words, sentence
from reports.plan_reading import PlanRows
from reports.plan_years import PlanYear, Result

CHART_YEARS = 4  # the table below a chart has all
Block = dict[str, Any]


def across_years(rows: PlanRows, indicators: list[Block], words: Words) -> Block:
    """The strip, and the rows of ``indicator_rows`` with their charts."""
    results = [row["result"] for row in indicators if not row["is_retired"]]
    this = PlanYear(rows.plan, rows.day, rows.progress.figures, Sums.of(rows.money[0]).paid, results)
    years = sorted([*rows.other_years.years, this], key=lambda year: year.plan.year.year)
    strip = [year_card(year, year.figures, words) | {"is_current": year is this} for year in years if year.figures]
    title = ngettext("This plan over %(count)s year", "This plan over %(count)s years", len(strip))
    cards = [row | trend(row, rows, years, words) | {"lead": lead(row, this)} for row in indicators]
    return {
        "strip": strip if len(years) > 1 else [],
        "strip_title": title % {"count": words.count(len(strip))},
        "indicators": cards,
        "has_charts": any("chart" in card for card in cards),
        "runs_until": "" if is_over(this) or is_final(rows.plan.year.end, rows.day) else words.day(rows.plan.year.end),
    }


def is_over(year: PlanYear) -> bool:
    return year_timing(year.plan.year).is_final(year.day)


def year_link(year: PlanYear, words: Words) -> Block:
    return {"name": words.year_name(year.plan.year.year), "url": Addresses(year.plan.year, None).here(year.plan.number)}


def year_card(year: PlanYear, figures: PlanFigures, words: Words) -> Block:
    final, facts = is_over(year), []
    if any(result.value is not None for result in year.results):
        text = ngettext("%(met)s of %(all)s target met", "%(met)s of %(all)s targets met", len(year.results))
        if not final:
            text = ngettext(
                "%(met)s of %(all)s target met so far", "%(met)s of %(all)s targets met so far", len(year.results)
            )
        met = sum(result.is_met for result in year.results)
        facts.append(text % {"met": words.figure(met), "all": words.figure(len(year.results))})
    if year.paid:
        facts.append(_("%(amount)s paid") % {"amount": rial_in_words(year.paid)})
    is_closed = final and year.plan.state == ActionPlan.State.CLOSED and figures.has_verification
    status, planned = plan_status(figures), benchmark(figures, year.day)[0]
    so_far = _("so far; %(share)s planned") % {"share": words.share(planned)}
    return year_link(year, words) | {
        "jalali": str(year.plan.year.year) if words.is_english else "",
        "is_sample": year.plan.is_sample,
        "status": "stopped" if is_closed else status["status"],
        "word": sentence(str(ActionPlan.State.CLOSED.label)) if is_closed else status["word"],
        "verified": words.share(figures.verified if figures.has_verification else None),
        "when": _("at the end of the year") if final else so_far,
        "bar": meter(figures.verified, target=None if final else planned),
        "facts": (" · " if words.is_english else "؛ ").join(facts),  # beside Persian digits, a dot reads as a zero
    }


def lead(row: Block, year: PlanYear) -> str:
    result: Result = row["result"]
    if result.value is None:
        text = _("Nothing verified yet. Target: {target} {target_unit}")
    elif result.indicator.direction == Indicator.Direction.DOWN:
        text = _("{verified} {unit}, against a target of at most {target}")
    elif is_over(year) or result.is_met or row["is_retired"]:
        text = _("{verified} of {target} {target_unit}")
    else:
        text = _("{verified} of {target} {target_unit} so far this year")
    return format_html(text, **row)


def trend(row: Block, rows: PlanRows, years: list[PlanYear], words: Words) -> Block:
    """The chart and table of one indicator; nothing for a plan of one year."""
    if len(years) == 1 or row["is_retired"]:
        return {}
    ids, is_cut = rows.other_years.series(row["result"].indicator)
    points = [(year, next((one for one in year.results if one.indicator.pk in ids), None)) for year in years]
    if is_cut:
        points = [(year, result) for year, result in points if result]
    here = next(index for index, (year, _result) in enumerate(points) if year.plan == rows.plan)
    shown = points[max(here + 1 - CHART_YEARS, 0) :][:CHART_YEARS]
    columns = [column(year, result, words) for year, result in shown]
    description = "; ".join(f"{one.period}: {one.value_text} {one.target_text}".strip() for one in columns)
    table = [
        year_link(year, words) | {"verified": words.figure(result.value), "target": words.figure(result.target)}
        for year, result in points
        if result
    ]
    own = row["result"].indicator
    names = [
        other_name(year, one.indicator, words) for year, one in points if one and not reads_alike(one.indicator, own)
    ]
    return {"chart": target_chart(columns, description), "years": table, "is_cut": is_cut, "other_names": names}


def other_name(year: PlanYear, indicator: Indicator, words: Words) -> str:
    return format_html(
        _("Wording in {year}: {title} ({unit})"),
        year=words.year_name(year.plan.year.year),
        title=words.name(indicator.title, indicator.title_en),
        unit=words.name(indicator.unit, indicator.unit_en),
    )


def column(year: PlanYear, result: Result | None, words: Words) -> Column:
    period = words.year_name(year.plan.year.year)
    if result is None:
        return Column(period, value_text=_("Not measured"))
    target, value = f"{_('Target')} {short(result.target, words)}", short(result.value, words)
    return Column(period, result.value, result.target, value, target, remark(year, result, words))


def remark(year: PlanYear, result: Result, words: Words) -> str:
    if result.value is None:
        return ""
    if not is_over(year):
        return _("so far")
    gap = result.value - result.target
    if not gap or (gap < 0 and result.is_met):
        return _("target met")
    return (_("%(gap)s over") if gap > 0 else _("%(gap)s short")) % {"gap": short(abs(gap), words)}


def short(value: Decimal | None, words: Words) -> str:
    """A figure that fits above a column; the table has it exactly."""
    if value is None or abs(value) < MILLION:
        return str(words.figure(value))
    unit, text = (BILLION, _("%(number)sbn")) if abs(value) >= BILLION else (MILLION, _("%(number)sm"))
    return text % {"number": words.figure(round(value / unit, 1))}
