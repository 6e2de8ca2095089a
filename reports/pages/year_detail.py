"""The yearly page on a few screens: how far and who says so, the plans furthest behind, money, decisions, chart."""

from collections.abc import Iterator, Sequence
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from actionplans.facts import PlanFigures, Unrated
from actionplans.figures import default_day
from core import modules
from persian.jalali import format_day
from persian.numbers import with_percent_sign
from reports.pages import sums
from reports.pages.addresses import Addresses, as_of_form
from reports.pages.badge import year_embedding
from reports.pages.closed_year import closed_year
from reports.pages.firms import year_firms
from reports.pages.plan_list import plan_row
from reports.pages.progress_chart import ProgressChart
from reports.pages.remedied import year_remedied
from reports.pages.status import status_rules, status_word
from reports.pages.words import Words, status_key
from reports.pages.year import counts, decisions, downloads, known_note, plans_title, year_frame
from reports.pages.year_budget import other_plans, year_budget
from reports.pages.year_notices import notices_of
from reports.pages.year_plans import reasons, year_chart
from reports.reading import YearRows, is_late
from reports.year_results import YearResult

FIRST = 3  # plans that a phone shows unfolded
Block = dict[str, Any]


def year_context(rows: YearRows, results: Sequence[YearResult] = ()) -> Block:
    """The context of ``reports/year_detail.html``. No query."""
    words, progress = Words(year=rows.year.year), rows.progress
    addresses, frame = Addresses(rows.year, rows.day), year_frame(rows, words)
    plans, latest, facts = ranked(rows, addresses, words), decisions(rows, words), year_facts(rows, words)
    files, notices = downloads(rows, addresses, words), notices_of(rows.year, words)
    report = next((notice for notice in notices if notice.get("pdf")), None)
    is_closed = progress.figures.is_final and "hero" in frame
    first = min(FIRST, sum(map(fell_short, progress.figures.plans))) if is_closed else FIRST
    title = plans_title(progress.approved_count, words)
    samples = [*(row["is_sample"] for row in latest), *(fact["sample"] for fact in facts)]
    return frame | {
        "sample": frame["sample_plans"] or rows.year.is_sample or any(samples),
        "here": addresses.path,
        "day": words.day(rows.day),
        "ordinal": rows.year.ordinal,
        "tabs": tabs(rows, words),
        "asked": as_of_form(rows.year, rows.day, words),
        "known": known_note(progress, words),
        "status_rules": status_rules(),
        "tally": tally(rows, words),
        "closed": closed_year(rows, results, addresses, words) if is_closed else None,
        "plans": plans[:first],
        "other_plans": plans[first:],
        "plans_heading": _("%(plans_title)s, furthest behind first") % {"plans_title": title} if plans[1:] else title,
        "others": other_plans(plans, first, words),
        "total": words.percents(progress.figures)["verified"] if "hero" in frame else "",
        "plans_url": addresses.plans(),
        "curve": linked_chart(rows, addresses, words) if "hero" in frame else None,
        "money": year_budget(rows, addresses, words),
        "decisions": latest,
        "facts": facts,
        "downloads": files,
        "pdf": next((file["url"] for file in files if file["format"] == "PDF"), ""),
        "report": report,
        "final_pdf": report["pdf"] if report and rows.day == default_day(rows.year) else "",
        "notices": notices,
        "embedding": year_embedding(rows.year),
    }


def fell_short(figures: PlanFigures) -> bool:
    return bool(is_late(figures)) or figures.display_status == Unrated.UNVERIFIED


def tabs(rows: YearRows, words: Words) -> list[Block]:
    return [
        {"name": words.year_name(year.year), "url": Addresses(year, None).path, "is_current": year.pk == rows.year.pk}
        for year in reversed(rows.years)
    ]


def tally(rows: YearRows, words: Words) -> list[Block]:
    """How many plans have each status."""
    final = rows.progress.figures.is_final
    return [
        {
            "status": status_key(status),
            "word": status_word(status, final=final),
            "plans": ngettext("%(count)s plan", "%(count)s plans", count) % {"count": words.figure(count)},
        }
        for status, count in counts(rows.progress)
    ]


def ranked(rows: YearRows, addresses: Addresses, words: Words) -> list[Block]:
    """The plans, furthest behind first, each with what was reported as the reason and its share of the year's figure.

    Drafts, which staff alone sees, come last and have no figures.
    """
    progress = rows.progress
    in_force: list[Any] = [row for row in progress.plans if row.figures is not None]
    shares = {}
    if progress.figures.has_roll_up and in_force:
        totals = {kind: getattr(progress.figures, kind) for kind in sums.KINDS}
        table = sums.sum_table(sums.plan_parts(progress, words, addresses.plan), totals, words)
        shares = {row["number"]: row["earned"] for row in table["rows"]}
    plans = [
        plan_row(row, addresses, words)
        | reasons(row, rows.obstacles.get(row.plan.pk), addresses, words)
        | {"share": shares.get(words.digits(row.plan.number)), "weight": words.figure(row.figures.weight)}
        for row in sorted(in_force, key=lambda row: (not is_late(row.figures), row.figures.gap))
    ]
    return plans + [plan_row(row, addresses, words) for row in progress.plans if row.figures is None]


def linked_chart(rows: YearRows, addresses: Addresses, words: Words) -> Block:
    """The year's chart; each past date of its table links to the page for that date."""
    progress, last = rows.progress, default_day(rows.year)
    if progress.figures.is_final:
        chart = ProgressChart(rows.year, rows.day, progress.series, words, figures=progress.figures).compact()
    else:
        chart = year_chart(rows, words)
    for row in chart["rows"]:
        if row["date"] <= last:
            row["url"] = f"{addresses.path}?as_of={format_day(row['date'], 'iso')}"
            row["is_day"] = row["date"] == rows.day
    return chart


def year_facts(rows: YearRows, words: Words) -> list[Block]:
    """What else the year brought: a figure, its words, and the page that it comes from."""
    firms = year_firms(rows.year, rows.years, words)
    remedied = year_remedied(rows.year, words)
    found = [*firm_facts(firms), *training_facts(rows.year, words)]
    return found + (remedied_facts(remedied) if remedied else [])


def fact(anchor: str, figure: Any, title: str, note: str, url: str, *, sample: bool | None) -> Block:
    """One of ``reports/facts.html``. ``sample`` is None for what is neither sample nor real, such as a dash."""
    return {"anchor": anchor, "figure": figure, "title": title, "note": note, "url": url, "sample": sample}


def firm_facts(firms: Block | None) -> Iterator[Block]:
    if firms and firms["total"]:
        title = _("people employed in %(filed)s") % {"filed": firms["total"]["filed"]}
        note = firms["total"]["changes"].get("staff", "")
        yield fact("firms", firms["total"]["staff"], title, note, firms["url"], sample=firms["sample"])
    elif firms and modules.is_on("surveys"):
        yield fact("firms", "—", _("people employed in member firms"), firms["too_few"], firms["url"], sample=None)


def training_facts(year: Any, words: Words) -> Iterator[Block]:
    title, url = _("people trained"), Addresses(year, None).trainings()
    sample = bool(year.sample_courses or year.counted_is_sample)
    if year.courses:
        courses = ngettext("%(count)s course", "%(count)s courses", year.courses)
        note = ngettext(
            "in %(courses)s; %(count)s valid certificate",
            "in %(courses)s; %(count)s valid certificates",
            year.certified,
        ) % {"courses": courses % {"count": words.figure(year.courses)}, "count": words.figure(year.certified)}
        yield fact("trainings", words.figure(year.trained), title, note, url, sample=sample)
    elif year.counted_is_sample is not None:
        note = _("No completed courses are recorded for this year.")
        yield fact("trainings", "—", title, note, url, sample=sample or None)


def remedied_facts(remedied: Block) -> list[Block]:
    facts, gaps, handover = [], remedied["gaps"], remedied["handover"]
    if gaps:
        note = _("of %(count)s addressed by the year’s plans") % {"count": gaps["addressed"]}
        facts.append(fact("remedied", gaps["closed"], gaps["title"], note, gaps["url"], sample=remedied["sample"]))
    if handover:
        note = _("%(met)s of %(all)s required criteria met") % {"met": handover["met"], "all": handover["must_haves"]}
        title, anchor = pgettext("key figure", "ready for handover"), "" if gaps else "remedied"
        share = with_percent_sign(handover["share"])
        facts.append(fact(anchor, share, title, note, handover["url"], sample=remedied["sample"]))
    return facts
