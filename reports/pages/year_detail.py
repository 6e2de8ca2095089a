"""The yearly page on a few screens: how far and who says so, the plans furthest behind, money, decisions, months."""

from collections.abc import Iterator
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from actionplans.arithmetic import Point
from actionplans.figures import default_day
from actionplans.money import Sums, grouped
from persian.jalali import format_day, to_jalali
from persian.numbers import points_between, rial_in_words
from reports.pages import sums
from reports.pages.addresses import Addresses, as_of_form
from reports.pages.badge import year_embedding
from reports.pages.firms import year_firms
from reports.pages.money import bar as money_bar
from reports.pages.money import institution_url
from reports.pages.remedied import year_remedied
from reports.pages.trainings import year_trainings
from reports.pages.words import Words, geometry, sentence
from reports.pages.year import decisions, downloads, known_note, neighbours, plans_title, year_frame
from reports.pages.year_notices import notices_of
from reports.pages.year_plans import slipped_row
from reports.reading import YearRows

FIRST = 3  # plans that a telephone shows unfolded, and decisions
Block = dict[str, Any]


def year_context(rows: YearRows) -> Block:
    """The context of ``reports/year_detail.html``. No query."""
    words, progress = Words(year=rows.year.year), rows.progress
    addresses, frame = Addresses(rows.year, rows.day), year_frame(rows, words)
    plans, told, facts = ranked(rows, addresses, words), decisions(rows, words), year_facts(rows, words)
    told["first"] = told["rows"][:FIRST]
    samples = [frame["sample_plans"], rows.year.is_sample, told["sample"], *(fact["sample"] for fact in facts)]
    return frame | {
        "sample": any(samples),
        "here": addresses.path,
        "day": words.day(rows.day),
        "asked": as_of_form(rows.year, rows.day, words),
        "known": known_note(progress, words),
        "plans": plans[:FIRST],
        "other_plans": plans[FIRST:],
        "plans_title": plans_title(len(progress.plans), words),
        "others": others(plans[FIRST:], words),
        "plans_url": addresses.plans(),
        "months": months(rows, addresses, words),
        "money": money_at_a_glance(rows, addresses, words),
        "decisions": told,
        "facts": facts,
        "neighbours": neighbours(rows, words),
        "downloads": downloads(rows, addresses, words),
        "notices": notices_of(rows.year, words),
        "embedding": year_embedding(rows.year),
    }


def ranked(rows: YearRows, addresses: Addresses, words: Words) -> list[Block]:
    """The plans, furthest behind first, each with what was reported as the reason and its share of the year's figure.

    Drafts, which staff alone sees, come last and have no figures.
    """
    progress = rows.progress
    in_force = [(row, row.figures) for row in progress.plans if row.figures is not None]
    shares: dict[str, Block] = {}
    if progress.figures.has_roll_up and in_force:
        totals = {kind: getattr(progress.figures, kind) for kind in sums.KINDS}
        table = sums.sum_table(sums.plan_parts(progress, words, addresses.plan), totals, words)
        shares = {row["number"]: row for row in table["rows"]}
    plans = []
    for row, figures in sorted(in_force, key=lambda pair: pair[1].variance):
        plan = slipped_row(row, rows.obstacles.get(row.plan.pk), addresses, words)
        share = shares.get(plan["number"])
        plans.append(
            plan
            | {
                "bar": {kind: geometry(getattr(figures, kind)) for kind in sums.KINDS},
                "verified": words.percents(figures)["verified"],
                "share": share["verified"]["share"] if share else "",
                "weight": words.figure(figures.weight),
                "key": figures.status,
            }
        )
    drafts = [row.plan for row in progress.plans if row.figures is None]
    return plans + [
        {
            "number": words.digits(plan.number),
            "name": words.name(plan.title, plan.title_en),
            "url": addresses.plan(plan.number),
            "draft": plan.get_state_display(),
        }
        for plan in drafts
    ]


def others(plans: list[Block], words: Words) -> Block | None:
    """«Six other plans: two at risk, three on track and one completed»."""
    if not plans:
        return None
    text = ngettext("%(count)s other plan", "%(count)s other plans", len(plans)) % {"count": words.count(len(plans))}
    statuses = [plan["key"] for plan in plans if "key" in plan]
    by_status = [(status, statuses.count(status)) for status in dict.fromkeys(statuses)]
    return {"title": sentence(text), "list": words.plans_by_status(by_status) if by_status else ""}


def months(rows: YearRows, addresses: Addresses, words: Words) -> Block | None:
    """The year's figure at the end of each month, and on the page's own day; time runs downwards."""
    series = rows.progress.series
    if not series:
        return None
    return {"since": behind_since(series, words), "rows": list(month_rows(rows, addresses, words))}


def month_rows(rows: YearRows, addresses: Addresses, words: Words) -> Iterator[Block]:
    last, ends = default_day(rows.year), set(rows.progress.facts.month_ends)
    for point in rows.progress.series:
        known = {"verified": point.verified, "reported": point.reported} if point.verified is not None else {}
        yield {
            "name": words.month(to_jalali(point.day)[1]) if point.day in ends else words.short_day(point.day),
            "url": f"{addresses.path}?as_of={format_day(point.day, 'iso')}" if point.day <= last else "",
            "is_day": point.day == rows.day,
            "bar": {kind: geometry(value) for kind, value in known.items()} | {"planned": geometry(point.planned)},
            "verified": words.percent(point.verified if rows.progress.figures.has_verification else None),
            "planned": words.percent(point.planned),
        }


def behind_since(series: tuple[Point, ...], words: Words) -> str:
    """The month from which on less was verified than planned, up to the page's day; '' while it is not so."""
    since = None
    for point in reversed([point for point in series if point.verified is not None]):
        if points_between(point.verified, point.planned) >= 0:
            break
        since = point
    return words.month(to_jalali(since.day)[1]) if since else ""


def money_at_a_glance(rows: YearRows, addresses: Addresses, words: Words) -> Block | None:
    """What was paid of what was pledged, and by whom; None when nothing was pledged."""
    if not rows.money:
        return None
    total = Sums.of(rows.money)
    groups = [(giver, Sums.of(lines)) for giver, lines in grouped(rows.money, lambda line: line.funding.institution)]
    anchor = f"#money-{rows.year.year}" if rows.money_is_of_today else ""
    text = ngettext(
        "Contributions from %(count)s institution", "Contributions from %(count)s institutions", len(groups)
    )
    return {
        "sample": any(line.funding.plan.is_sample for line in rows.money),
        "day": words.day(rows.money_day),
        "paid": rial_in_words(total.paid),
        "pledged": rial_in_words(total.pledged),
        "bar": money_bar(total, total.pledged),
        "url": addresses.money(),
        "title": text % {"count": words.count(len(groups))},
        "institutions": [
            {
                "name": words.name(giver.name, giver.name_en),
                "url": institution_url(giver, anchor),
                "paid": rial_in_words(given.paid),
                "pledged": rial_in_words(given.pledged),
            }
            for giver, given in sorted(groups, key=lambda pair: -pair[1].pledged)
        ],
    }


def year_facts(rows: YearRows, words: Words) -> list[Block]:
    """What else the year brought: a figure, its words, and the page that it comes from."""
    firms = year_firms(rows.year, rows.years, words)
    trainings, remedied = year_trainings(rows.year, words), year_remedied(rows.year, words)
    found = [*firm_facts(firms), *training_facts(trainings)]
    return found + (remedied_facts(remedied) if remedied else [])


def fact(anchor: str, figure: Any, title: str, note: str, url: str, *, sample: bool) -> Block:
    return {"anchor": anchor, "figure": figure, "title": title, "note": note, "url": url, "sample": sample}


def firm_facts(firms: Block | None) -> Iterator[Block]:
    if firms and firms["total"]:
        title = _("people employed in %(filed)s") % {"filed": firms["total"]["filed"]}
        note = firms["total"]["changes"].get("staff", "")
        yield fact("firms", firms["total"]["staff"], title, note, firms["url"], sample=firms["sample"])
    elif firms:
        yield fact("firms", "—", _("people employed in member firms"), firms["too_few"], firms["url"], sample=False)


def training_facts(trainings: Block | None) -> Iterator[Block]:
    if trainings is None:
        return
    if trainings["has_courses"]:
        said = _("in %(courses)s courses; %(certified)s valid certificates") % trainings["sums"]
        title = _("people trained")
        yield fact("trainings", trainings["sums"]["trained"], title, said, trainings["url"], sample=trainings["sample"])
    else:
        title, note = _("people trained"), _("No completed courses are recorded for this year.")
        yield fact("trainings", "—", title, note, trainings["url"], sample=trainings["sample"])


def remedied_facts(remedied: Block) -> list[Block]:
    facts, gaps, handover = [], remedied["gaps"], remedied["handover"]
    if gaps:
        note = _("of %(count)s addressed by the year’s plans") % {"count": gaps["addressed"]}
        title, sample = _("market gaps closed"), remedied["sample"]
        facts.append(fact("remedied", gaps["closed"], title, note, gaps["url"], sample=sample))
    if handover:
        note = _("%(met)s of %(all)s required criteria met") % {"met": handover["met"], "all": handover["must_haves"]}
        title, anchor = _("percent ready for handover"), "" if gaps else "remedied"
        facts.append(fact(anchor, handover["share"], title, note, handover["url"], sample=remedied["sample"]))
    return facts
