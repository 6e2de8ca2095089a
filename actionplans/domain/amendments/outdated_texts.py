"""Drafted wording that describes a plan or budget line which has been taken off its motion."""

from collections.abc import Iterator
from typing import Any

from django.utils import translation

from actionplans.domain.amendments.amendment_texts import amendment_text, amendment_texts, proposal_texts, stop_texts
from actionplans.domain.amendments.approval_texts import approval_texts, new_plans, year_texts
from actionplans.domain.amendments.snapshots import PLAN
from actionplans.models import ActionPlan, Funding, PlanProposal
from actionplans.models.undecided import is_undecided
from council.models import Decision, ProgramYear
from council.services import lock
from persian.text import normalise

Act = PlanProposal.Act
Wording = dict[str, str]  # by field of the decision or its agenda item
TEXTS, TITLES = ("text", "text_en"), ("title", "title_en")


def outdated_wordings(decision: Decision) -> Iterator[Wording]:
    """A motion that was carried over is a copy, so the history of all motions with its text counts."""
    copies = Decision.objects.filter(text=decision.text).values("pk")
    linked = set(decision.plan_proposals.values_list("plan", "act"))
    records = PlanProposal.history.filter(decision_id__in=copies, history_type="-")
    removed = [record for record in records if (record.plan_id, record.act) not in linked]
    plans = plans_of(removed)
    for record in removed:
        if record.before and record.plan_id in plans:
            yield from change_wordings(record, plans[record.plan_id])
    if unapproved := {record.plan_id for record in removed if record.act == Act.APPROVE}:
        staying = new_plans(decision)
        if named := [plans[pk] for pk in unapproved & plans.keys()]:
            yield approval_texts(sorted([*staying, *named], key=lambda plan: plan.number))
        if not staying:
            yield from year_wordings(decision, counts=[1, 2])
    if Funding.history.filter(decision_id__in=copies).exists() and not decision.fundings.exists():
        yield from year_wordings(decision, counts=[0])


def plans_of(records: list[Any]) -> dict[int, ActionPlan]:
    """From their history, because a draft may have been deleted since. Undoing its import deletes that too."""
    rows = ActionPlan.history.filter(id__in=[one.plan_id for one in records], year__in=ProgramYear.objects.all())
    fields = ("year_id", "number", "title", "title_en")
    return {row["id"]: ActionPlan(**row) for row in rows.order_by("history_id").values("id", *fields)}


def year_wordings(decision: Decision, counts: list[int]) -> list[Wording]:
    """A meeting approves the plans of its own year or of the next."""
    own = decision.agenda_item.meeting.year.year
    return [year_texts(year, count) for year in (own, own + 1) for count in counts]


def change_wordings(record: Any, plan: ActionPlan) -> Iterator[Wording]:
    """Of a stop or an amendment, with the title that the plan had then. An amendment is known by its opening."""
    was = record.before[PLAN]
    plan.title, plan.title_en = was["title"], was["title_en"]
    yield proposal_texts(plan, record.act)
    if record.act == Act.STOP:
        yield from (stop_texts(plan, reason) for reason in (record.reason, ""))
        return
    for language, name in zip(("fa", "en"), TEXTS, strict=True):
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
