"""Plans as rows of a list, each with its headline and the reason that was given for a delay."""

from collections.abc import Sequence
from typing import Any

from django.utils.html import format_html
from django.utils.translation import ngettext

from actionplans.domain.progress.facts import PlanFigures, Status, Unrated, YearFigures
from actionplans.domain.progress.figures import PlanProgress
from actionplans.domain.progress.headline import LOOKS, count_text, headline_of, shown_day, status_counts
from core.charts.bars import meter
from core.governance import gettext as _
from council.models import Decision
from reports.domain.reading.reading import YearRows, needs_reason
from reports.domain.wording.addresses import Addresses, decision_url
from reports.domain.wording.words import Words

MOST_ROWS = 12
FIRST = [Status.BEHIND, Status.AT_RISK, Unrated.UPDATE_OVERDUE]
# These rows explain their status by a date or a decision. The plan's page says more.
WITHOUT_OBSTACLE = (Unrated.UPDATE_OVERDUE, Unrated.AWAITING, Status.STOPPED)
Block = dict[str, Any]


def plan_row(row: PlanProgress, addresses: Addresses, words: Words) -> Block:
    """One row of ``reports/plan_list.html``. A draft, which only staff see, has no figures."""
    plan = row.plan
    line = {
        "number": words.digits(plan.number),
        "name": words.name(plan.short_title or plan.title, plan.short_title_en or plan.title_en),
        "url": addresses.plan(plan.number),
        "is_sample": plan.is_sample,
    }
    if row.figures is None:
        return line | {"draft": plan.get_state_display()}
    return line | {
        "headline": headline_of(row.figures),
        "history_url": addresses.history(plan.number),
        "stopped": stopped_by(row),
    }


def public_text(decision: Decision | None, words: Words) -> str:
    return words.text(decision.text, decision.text_en) if decision and not decision.is_confidential else ""


def stopped_by(row: PlanProgress) -> str:
    decision = row.plan.stopped_by
    if decision is None or row.figures is None or row.figures.status != Status.STOPPED:
        return ""
    text = _('By <a href="{url}">council decision</a> of {day}')
    return format_html(text, url=decision_url(decision.number), day=shown_day(decision.adopted_on))


def rank(row: PlanProgress) -> tuple[Any, ...]:
    """In a running year, late plans first; in a closed one, the most complete. Drafts come last."""
    figures = row.figures
    if figures is None:
        return (len(FIRST) + 1,)
    if figures.is_final:
        return 0, -figures.verified, -figures.reported
    return (FIRST.index(figures.display_status) if figures.display_status in FIRST else len(FIRST),)


def plan_rows(rows: YearRows, addresses: Addresses, words: Words) -> list[Block]:
    found = []
    for row in sorted(rows.progress.plans, key=rank):
        is_shown = row.figures and row.figures.display_status not in WITHOUT_OBSTACLE and needs_reason(row.figures)
        told = rows.obstacles.get(row.plan.pk) if is_shown else None
        obstacle = words.text(told["obstacle"], told["obstacle_en"]) if told else ""
        found.append(plan_row(row, addresses, words) | {"obstacle": obstacle})
    return found


def columns(rows: Sequence[Block]) -> dict[str, bool]:
    """Which columns any of these rows fills. ``reported``: no figure is verified, so no row needs to say so."""
    headlines = [row["headline"] for row in rows if "headline" in row]
    filled = {name: any(getattr(one, name) is not None for one in headlines) for name in ("done", "expected")}
    return filled | {"reported": not filled["done"] and any(one.is_reported_only for one in headlines)}


def tally(rows: YearRows, words: Words) -> list[Block]:
    """How many plans have each status."""
    return [
        {
            "look": LOOKS[status],
            "text": count_text(status, count),
            "plans": ngettext("%(count)s plan", "%(count)s plans", count) % {"count": words.figure(count)},
        }
        for status, count in status_counts(plan.display_status for plan in rows.progress.figures.plans)
    ]


def finished(figures: PlanFigures | YearFigures, words: Words) -> Block | None:
    """The key figure “13 of 36 activities finished”; None unless the headline has a verified figure, and no other."""
    if not figures.has_verification or headline_of(figures).latest is not None:
        return None
    total = len(figures.activities)
    done = sum(row.display_status == Status.DONE for row in figures.activities)
    begun = [row for row in figures.activities if row.verified and row.display_status != Status.DONE]
    note = ngettext("%(count)s more was begun", "%(count)s more were begun", len(begun))
    if not figures.is_final:
        begun = [row for row in begun if row.display_status != Status.STOPPED]
        note = _("%(count)s more under way") if done else _("%(count)s under way")
    return {
        "figure": _("%(share)s of %(weight)s") % {"share": words.figure(done), "weight": words.figure(total)},
        "title": ngettext("activity finished", "activities finished", total),
        "bar": meter(done, scale=total),
        "notes": [note % {"count": words.figure(len(begun))}] if begun else [],
    }
