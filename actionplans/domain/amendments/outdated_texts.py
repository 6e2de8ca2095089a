"""Drafted wording that describes a plan, change or budget line which has been taken off its motion."""

import re
from collections.abc import Iterator
from itertools import product
from typing import Any

from django.utils import translation

from actionplans.domain.amendments.amendment_texts import (
    amendment_text,
    amendment_texts,
    in_words,
    proposal_texts,
    requested_changes,
    stop_texts,
)
from actionplans.domain.amendments.approval_texts import (
    approval_text,
    approval_texts,
    new_plans,
    quoted_titles,
    year_texts,
)
from actionplans.domain.amendments.change_lines import Describer
from actionplans.domain.amendments.proposal_changes import as_row
from actionplans.domain.amendments.snapshots import PLAN, Change, amended, diff
from actionplans.domain.budget.budget_lines import line_changes
from actionplans.models import ActionPlan, Funding, PlanProposal
from actionplans.models.undecided import is_undecided
from council.models import Decision, ProgramYear
from council.services import lock
from persian.text import normalise

Act = PlanProposal.Act
Wording = dict[str, str]  # by field of the decision or its agenda item
TEXTS, TITLES = ("text", "text_en"), ("title", "title_en")
LANGUAGES = {"text": "fa", "text_en": "en"}


def outdated_wordings(decision: Decision) -> Iterator[Wording]:
    """A motion that was carried over is a copy, so the history of all motions with its text counts."""
    copies = Decision.objects.filter(text=decision.text).values("pk")
    linked = set(decision.plan_proposals.values_list("plan", "act"))
    records = PlanProposal.history.filter(decision_id__in=copies)
    removed = [record for record in records.filter(history_type="-") if (record.plan_id, record.act) not in linked]
    plans = {plan.pk: plan for plan in versions_of(removed)}
    for record in removed:
        if record.before and record.plan_id in plans:
            yield from change_wordings(record, plans[record.plan_id])
    if unapproved := [record for record in removed if record.act == Act.APPROVE]:
        staying = new_plans(decision)
        yield from approval_wordings(decision, versions_of(unapproved), staying)
        yield from year_wordings(decision, counts=[1, 2], staying={plan.year.year for plan in staying})
    if Funding.history.filter(decision_id__in=copies).exists():
        funded = set(decision.fundings.values_list("plan__year__year", flat=True))
        yield from year_wordings(decision, counts=[0], staying=funded)
    yield from dropped_wordings(decision, list(records.filter(act=Act.AMEND).order_by("history_id")))


def versions_of(records: list[Any]) -> list[ActionPlan]:
    """The plans' history, because a draft may have been renamed or deleted since. Undoing its import deletes that."""
    years = ProgramYear.objects.in_bulk() if records else {}
    rows = ActionPlan.history.filter(id__in=[one.plan_id for one in records], year__in=years).order_by("history_id")
    fields = ("id", "year_id", "number", "title", "title_en")
    return [ActionPlan(year=years[row.pop("year_id")], **row) for row in rows.values(*fields)]


def approval_wordings(decision: Decision, removed: list[ActionPlan], staying: list[ActionPlan]) -> Iterator[Wording]:
    """The drafted sentences that list a removed plan, whichever plans they list beside it."""
    for plan, count, name in product(removed, (1, 2), TEXTS):
        with translation.override(LANGUAGES[name]):
            title, others = normalise(quoted_titles([plan])), normalise(quoted_titles(staying))
            pattern = re.escape(approval_text("TITLES", count, plan.year.year)).replace("TITLES", ".+?")
        sentences = re.findall(pattern, getattr(decision, name))
        yield from ({name: sentence} for sentence in sentences if title in sentence and title not in others)


def year_wordings(decision: Decision, counts: list[int], staying: set[int]) -> list[Wording]:
    """A meeting approves the plans of its own year or of the next. The ``staying`` years still have some."""
    own = decision.agenda_item.meeting.year.year
    return [year_texts(year, count) for year in {own, own + 1} - staying for count in counts]


def dropped_wordings(decision: Decision, records: list[Any]) -> Iterator[Wording]:
    """Of the changes that the motion no longer makes: those of superseded versions, and unlinked budget lines."""
    newest = {record.id: record for record in records}
    changes = [change for record in records for change in line_changes(record.payload)]
    for record in records:
        if record.before and record is not newest[record.id]:
            changes += diff(record.before, amended(record.before, record.payload))
    if not changes:
        return
    current = [change for row in decision.plan_proposals.all() if row.before for change in requested_changes(row)]
    for name, language in LANGUAGES.items():
        true = " ".join(phrases(current, language))
        yield from ({name: words} for words in phrases(changes, language) if words not in true)


def phrases(changes: list[Change], language: str) -> list[str]:
    with translation.override(language):
        return [in_words([as_row(line)]) for line in Describer().lines(changes)]


def change_wordings(record: Any, plan: ActionPlan) -> Iterator[Wording]:
    """Of a stop or an amendment, with the title that the plan had then. An amendment is known by its opening."""
    was = record.before[PLAN]
    plan.title, plan.title_en = was["title"], was["title_en"]
    yield proposal_texts(plan, record.act)
    if record.act == Act.STOP:
        yield from (stop_texts(plan, reason) for reason in (record.reason, ""))
        return
    for name, language in LANGUAGES.items():
        with translation.override(language):
            opening = amendment_text(plan, was, changes="").rstrip(" .")
        yield {name: opening}


def has_outdated_text(decision: Decision) -> bool:
    """Also if somebody added their own words to the drafted ones."""
    return any(
        normalise(wording[name]) in getattr(decision, name)
        for wording in outdated_wordings(decision)
        for name in wording.keys() & TEXTS
    )


def current_wording(decision: Decision) -> Wording:
    """Empty if the motion has no plan to approve or amend."""
    if plans := new_plans(decision):
        return approval_texts(plans)
    amendment = decision.plan_proposals.filter(act=Act.AMEND).first()
    if amendment is None:
        return {}
    detailed = {name: text for name, text in amendment_texts(decision).items() if text}
    return proposal_texts(amendment.plan, Act.AMEND) | detailed


def redraft_outdated(decision: Decision) -> None:
    """Make each unedited text and title describe the plans that remain. Adoption refuses what stays outdated."""
    meeting, decision = lock(decision)
    current = current_wording(decision)
    if not (current and is_undecided(decision) and (meeting.is_open or meeting.is_between)):
        return
    outdated = {(name, normalise(text)) for wording in outdated_wordings(decision) for name, text in wording.items()}
    for row, names in ((decision, TEXTS), (decision.agenda_item, TITLES)):
        changed = [name for name in names if (name, getattr(row, name)) in outdated]
        for name in changed:
            setattr(row, name, current[name])
        row.save(update_fields=changed)
