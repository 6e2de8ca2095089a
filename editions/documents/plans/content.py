"""The content that the PDF and the Word file share: the opening page, the plans and the funders."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from typing import Any

from django.utils.text import capfirst
from django.utils.translation import pgettext

from actionplans.domain.progress.figures import default_day
from actionplans.domain.shares import FULL, sum_of
from core import cluster_settings
from core.governance import gettext as _
from council.models import Institution, ProgramYear
from documents.cells import quiet
from editions.documents.outputs.report.parts import chapter, heading, table, words
from editions.documents.outputs.report.pruning import pruned
from editions.documents.plans.formatting import Block, Formatter, amount_heads, estimate_lines
from editions.documents.plans.plan_content import plan_blocks
from editions.documents.plans.values import BudgetRow, Edition, PlanDocument, PlanRow
from persian.jalali import year_name
from persian.ordering import by_name
from reports.views.pages.year.status import year_state

Funders = dict[Institution, list[tuple[PlanRow, BudgetRow]]]
SHORT_CHAPTER = 28  # lines, or almost half a page


def describe(document: PlanDocument, clean: Callable[[str], str] = str) -> dict[str, Any]:
    """In the active language. ``clean`` prepares a user's text for the file format."""
    formatter = Formatter(document, clean)
    cluster = cluster_settings.cluster()
    funders = _funders(document)
    chapters = [pruned(plan_blocks(row, formatter)) for row in document.plans]
    if funders:
        chapters.append(pruned(_funder_blocks(funders, formatter)))
    for place, blocks in enumerate(chapters):
        blocks[0]["new_page"] = place == 0 or sum(map(_lines, blocks)) > SHORT_CHAPTER
    made_on = document.made_on
    return {
        "language": formatter.words.language,
        "date": [made_on.year, made_on.month, made_on.day],
        "title": title_of(document),
        "author": formatter.plain(cluster.name, cluster.name_en) if cluster else "",
        "subtitle": _standing(formatter),
        "marks": list(_marks(document)),
        "footer": _("Prepared on %(day)s") % {"day": formatter.words.day(made_on)},
        "aligns_persian_left": True,
        "page": _("Page"),
        "opening": pruned(_opening(funders, formatter)),
        "chapters": chapters,
    }


def title_of(document: PlanDocument) -> str:
    is_proposal = document.edition == Edition.PROPOSAL
    title = _("Proposed action plans for %(year)s") if is_proposal else _("Action-plan document %(year)s")
    return title % {"year": year_name(document.year.year)}


def _standing(formatter: Formatter) -> str:
    """The year's dates, and its state on the document's day."""
    year = formatter.document.year
    day = formatter.document.day
    if day == default_day(year):
        state = year_state(year)
    elif year.approved_on and year.approved_on <= day:
        state = str(ProgramYear.State.APPROVED.label)
    else:
        state = str(ProgramYear.State.PLANNING.label)
    values = {
        "year": formatter.words.digits(year.year),
        "start": formatter.words.day(year.start),
        "end": formatter.words.day(year.end),
        "state": capfirst(state),
    }
    return _("Year %(year)s: %(start)s to %(end)s | Status: %(state)s") % values


def _marks(document: PlanDocument) -> Iterator[list[str]]:
    """The labels of every page, each with its explanation for the first."""
    if document.edition == Edition.DRAFT:
        yield [_("Draft"), _("For internal use. Draft and proposed plans, and their pledges, are not approved.")]
    if document.edition == Edition.PROPOSAL:
        yield [_("Draft"), _("These plans and their pledges are proposed to the council and are not yet approved.")]
    if document.is_all_sample:
        yield [_("Sample"), _("This document contains sample data, not real figures.")]


def _opening(funders: Funders, formatter: Formatter) -> Iterator[Block]:
    document = formatter.document
    day = {"day": formatter.words.day(min(document.day, document.made_on))}  # the year may not have begun
    if not document.plans:
        yield words(_("No approved action plans are recorded as of %(day)s.") % day)
        return
    if not document.is_draft:
        yield words(_("The approved action plans and budgets as of %(day)s.") % day)
    if any(_has_late_budget(row) for row in document.plans):
        yield words(_("Budgets that were approved after the end of the year are included."))
    lines = [line for row in document.plans for line in row.budget]
    weight = sum_of(row.weight for row in document.plans)
    total = pgettext("editions", "Total")
    yield heading(_("Action plans"))
    yield table(
        [_("Action plan"), _("Lead institution"), _("Weight (%)"), *amount_heads()],
        [3, 2, 0, 0, 0],
        [
            [
                formatter.plan_name(row),
                formatter.name(row.plan.lead),
                formatter.number(row.weight),
                *formatter.amounts(row.budget),
            ]
            for row in document.plans
        ],
        [total, "", formatter.number(weight), *formatter.amounts(lines)],
    )
    if document.edition != Edition.PROPOSAL and weight != FULL:
        yield words(quiet(_("The weights will add up to 100 once the year’s plans and weights are all approved.")))
    yield heading(_("Budget by funder"))
    yield table(
        [_("Funder"), *amount_heads()],
        [1, 0, 0],
        [[formatter.name(funder), *formatter.amounts([line for _row, line in own])] for funder, own in funders.items()],
        [total, *formatter.amounts(lines)],
    )


def _has_late_budget(row: PlanRow) -> bool:
    return any(decision.adopted_on and decision.adopted_on > row.plan.year.end for decision, _effect in row.decisions)


def _funders(document: PlanDocument) -> Funders:
    """In alphabetical order."""
    lines = defaultdict(list)
    for row in document.plans:
        for line in row.budget:
            lines[line.funding.institution].append((row, line))
    return {funder: lines[funder] for funder in sorted(lines, key=by_name)}


def _funder_blocks(funders: Funders, formatter: Formatter) -> Iterator[Block]:
    yield chapter(_("Funders"))
    for funder, lines in funders.items():
        yield heading(formatter.name(funder))
        yield formatter.budget_table(_("Action plan"), [(formatter.plan_name(row), line) for row, line in lines])


def _lines(block: Block) -> int:
    """A rough height. Word cannot measure a chapter, so both formats break their pages by this estimate."""
    rows = block.get("rows") or [block["text"]]
    return 1 + sum(map(estimate_lines, rows))
