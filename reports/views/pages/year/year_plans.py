"""The plans of a year in full: the calendar, what slipped and why, and how the year's figure is made."""

from dataclasses import replace
from typing import Any

from django.utils.html import format_html
from django.utils.translation import gettext as _

from actionplans.domain.progress.facts import Status, Unrated
from actionplans.domain.progress.figures import YearProgress
from actionplans.domain.progress.headline import Headline, headline_of
from actionplans.domain.progress.status_rules import shortfall
from reports.domain.reading.reading import YearRows, is_late
from reports.domain.reading.sections import SectionPlans
from reports.domain.wording import charts
from reports.domain.wording.addresses import Addresses, as_of_form, decision_url
from reports.domain.wording.badge import year_embedding
from reports.domain.wording.words import Words, geometry
from reports.views.pages import sums
from reports.views.pages.cards import plan_cards
from reports.views.pages.plan.plan_list import columns, public_text
from reports.views.pages.year.year import known_note, plans_title, year_frame


def year_plans_context(rows: YearRows, section: SectionPlans | None = None) -> dict[str, Any]:
    """The context of ``reports/year_plans.html``. No query. A single sector has no total: figures are the year's."""
    words = Words(year=rows.year.year)
    addresses = Addresses(rows.year, rows.day)
    shown = rows if section is None else replace(rows, progress=only(rows.progress, section))
    progress = shown.progress
    in_force = [row for row in progress.plans if row.figures is not None]
    frame = year_frame(rows, words)
    cards = plan_cards(progress, addresses, words)
    filled = columns(cards)
    late = slipped(shown, filled["reported"], addresses, words)
    context = frame | {
        "sample": frame["sample_plans"],
        "here": addresses.plans(),
        "year_url": addresses.progress(),
        "asked": as_of_form(rows.year, rows.day, words),
        "as_of": words.day(rows.day) if addresses.query else "",
        "known": known_note(progress, words),
        "cards": cards,
        "columns": filled,
        "has_caveat": "headline" in frame and section is None,
        "plans_title": plans_title(progress.approved_count, words),
        "gantt": gantt(in_force, rows, words),
        "slipped": late,
        "has_reasons": any(row["obstacle"] or row["remedy"] or row["stopped_by"] for row in late),
        "section": section,
        "embedding": year_embedding(rows.year),
    }
    if progress.figures.has_roll_up and in_force and section is None:
        context |= roll_up(rows, addresses, words)
    return context


def only(progress: YearProgress, section: SectionPlans) -> YearProgress:
    return replace(progress, plans=tuple(row for row in progress.plans if row.plan.pk in section.keys))


def roll_up(rows: YearRows, addresses: Addresses, words: Words) -> dict[str, Any]:
    """The calculation of an approved year's figures."""
    progress = rows.progress
    figures = rows.progress.figures
    totals = {"planned": figures.planned, "reported": figures.reported, "verified": figures.verified}
    return {
        "made": sums.sum_table(sums.plan_parts(progress, words, addresses.plan), totals, words),
        "has_schedule": figures.has_schedule,
        "has_verification": figures.has_verification,
    }


def gantt(in_force: list[Any], rows: YearRows, words: Words) -> dict[str, Any] | None:
    if not in_force:
        return None
    axis = charts.Axis(rows.year, words)
    lines = [gantt_row(row, axis, words) for row in in_force]
    return {
        "now": geometry(axis.end_of(rows.day)),
        "day": words.short_day(rows.day),
        "months": charts.gantt_months(rows.day, words),
        "rows": lines,
        "has_reported": any(line["is_reported"] for line in lines),
        "has_verified": any(row.figures.has_verification for row in in_force),
    }


def gantt_row(row: Any, axis: charts.Axis, words: Words) -> dict[str, Any]:
    figures = row.figures
    is_reported = figures.has_report and not figures.has_verification
    bars, first, last = charts.plan_bars(axis, figures.measured, row.day)
    days = {"first": words.short_day(first), "last": words.short_day(last)}
    if figures.has_verification:
        label = _("From %(first)s to %(last)s; %(verified)s%% verified") % (
            days | {"verified": words.percent(figures.verified)}
        )
    elif is_reported:
        label = _("From %(first)s to %(last)s; %(reported)s%% reported") % (
            days | {"reported": words.percent(figures.reported)}
        )
    else:
        label = _("From %(first)s to %(last)s; no report yet") % days
    return {
        **bars,
        "number": words.digits(row.plan.number),
        "name": words.name(row.plan.title, row.plan.title_en),
        "label": label,
        "is_reported": is_reported,
    }


def slipped(rows: YearRows, above: Headline | None, addresses: Addresses, words: Words) -> list[dict[str, Any]]:
    """Plans that fell short, worst first, with the newest obstacle and remedy that was reported."""
    late: list[Any] = [row for row in rows.progress.plans if is_late(row.figures)]
    late.sort(key=lambda row: -shortfall(row.figures))
    return [
        slipped_row(row, above, addresses, words) | reasons(row, rows.obstacles.get(row.plan.pk), addresses, words)
        for row in late
    ]


def slipped_row(row: Any, above: Headline | None, addresses: Addresses, words: Words) -> dict[str, Any]:
    measured = row.figures.measured
    is_rated = measured.has_verification and not isinstance(measured.display_status, Unrated)
    is_compared = is_rated and not measured.as_reported
    headline = headline_of(row.figures).under(above)
    is_in_note = not row.figures.has_report and headline.status != Status.STOPPED
    return {
        "number": words.digits(row.plan.number),
        "name": words.name(row.plan.title, row.plan.title_en),
        "url": addresses.plan(row.plan.number),
        "headline": headline,
        "shows_figures": headline.is_unverified or not (is_compared or is_in_note),
        "variance": words.variance(measured.verified, measured.expected) if is_compared else "",
    }


def reasons(row: Any, told: dict[str, Any] | None, addresses: Addresses, words: Words) -> dict[str, Any]:
    """Why a plan is late: its latest report that names an obstacle, or the decision that stopped it."""
    stopped_by = row.plan.stopped_by if row.figures.status == Status.STOPPED else None
    told = None if stopped_by else told
    return {
        "stop_decision": public_text(stopped_by, words),
        "obstacle": words.text(told["obstacle"], told["obstacle_en"]) if told else "",
        "remedy": words.text(told["corrective_action"], told["corrective_action_en"]) if told else "",
        "entry": addresses.history(row.plan.number, f"#entry-{told['pk']}") if told else "",
        "told_on": words.short_day(told["as_of"]) if told else "",
        "stopped_by": decision_link(stopped_by.number, words) if stopped_by else "",
    }


def decision_link(number: str, words: Words) -> str:
    return format_html(_('<a href="{url}">decision {number}</a>'), url=decision_url(number), number=words.code(number))
