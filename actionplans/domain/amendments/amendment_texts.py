"""The drafted wording of a decision that amends plans. It names each plan and change, and follows revisions."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from decimal import Decimal
from typing import Any

from django.utils import translation
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from actionplans.domain.amendments.change_lines import ROW_NAMES, Describer
from actionplans.domain.amendments.proposal_changes import as_row
from actionplans.domain.amendments.snapshots import (
    ACTIVITIES,
    BUDGET,
    PLAN,
    REMOVED,
    Change,
    Row,
    amended,
    diff,
    keys_of,
)
from actionplans.domain.budget.budget_lines import line_changes
from actionplans.domain.shares import scaled, sum_of
from actionplans.models import ActionPlan, PlanProposal
from actionplans.models.undecided import is_undecided
from council.models import Decision, ProgramYear
from council.registries.subjects import ShownDifference
from council.services import lock
from persian.digits import localised
from persian.jalali import year_name
from persian.numbers import DASH
from persian.pairs import in_language
from persian.text import normalise

NAMED_CHANGES = 6  # for each plan; the linked items show all
ROUNDING = Decimal("0.01")  # of a weight
QUOTED_TITLE_LENGTH = 200  # so that the title of an agenda item can hold it
TEXTS: dict[str, Any] = {
    PlanProposal.Act.AMEND: (
        gettext_lazy("Amendment of plan %(number)s: %(title)s"),
        gettext_lazy("Action plan %(number)s of %(year)s is amended as proposed."),
    ),
    PlanProposal.Act.STOP: (
        gettext_lazy("Stopping plan %(number)s: %(title)s"),
        gettext_lazy("Action plan %(number)s of %(year)s is stopped."),
    ),
}


def proposal_texts(plan: ActionPlan, act: str) -> dict[str, str]:
    """The agenda title and the decision text, in both languages. ``following_amendments`` adds the changes."""
    texts = {}
    for language, suffix in (("fa", ""), ("en", "_en")):
        with translation.override(language):
            names = {"number": localised(plan.number), "year": year_name(plan.year.year)}
            names["title"] = Truncator((suffix and plan.title_en) or plan.title).chars(QUOTED_TITLE_LENGTH)
            texts[f"title{suffix}"], texts[f"text{suffix}"] = (text % names for text in TEXTS[act])
    return texts


def stop_texts(plan: ActionPlan, reason: str) -> dict[str, str]:
    """``proposal_texts`` for a stop, with the plan's title and the reason in the decision text."""
    return proposal_texts(plan, PlanProposal.Act.STOP) | {
        "text": stop_text(plan, plan.title, reason, "fa"),
        "text_en": stop_text(plan, plan.title_en or plan.title, reason, "en"),
    }


def stop_text(plan: ActionPlan, title: str, reason: str, language: str) -> str:
    with translation.override(language):
        names = {"number": localised(plan.number), "year": year_name(plan.year.year), "title": title}
        text = _("Action plan %(number)s of %(year)s, “%(title)s”, is stopped.") % names
        return " ".join([text, _("Reason: %(reason)s") % {"reason": reason}]) if reason else text


def drafted_texts(year: ProgramYear) -> Iterator[str]:
    """The Persian texts that a drafted decision on the year's plans can have once its plans are removed from it.

    Those of ``TEXTS`` include the wording of stops up to release 0.7.0.
    """
    plans = {plan.pk: plan for plan in year.plans.all()}
    for plan in plans.values():
        yield from (proposal_texts(plan, act)["text"] for act in TEXTS)
    for stop in PlanProposal.history.filter(plan_id__in=plans, act=PlanProposal.Act.STOP):
        if stop.before:
            yield stop_text(plans[stop.plan_id], stop.before[PLAN]["title"], stop.reason, "fa")


def line_in_words(line: ShownDifference) -> str:
    what = f"{line.what} ({line.where})" if line.where else line.what
    if line.before == DASH or line.what in [str(names[2]) for names in ROW_NAMES.values()]:
        return f"{what}: {line.after if line.before == DASH else line.before}"
    return _("%(what)s from “%(old)s” to “%(new)s”") % {"what": what, "old": line.before, "new": line.after}


def in_words(lines: Sequence[ShownDifference]) -> str:
    parts = []
    for line in lines[:NAMED_CHANGES]:
        old, new = (Truncator(text).chars(QUOTED_TITLE_LENGTH) for text in (line.before, line.after))
        parts.append(line_in_words(replace(line, before=old, after=new)))
    if more := len(lines[NAMED_CHANGES:]):
        parts.append(ngettext("%(count)s more change", "%(count)s more changes", more) % {"count": localised(more)})
    return _("; ").join(parts)


def budget_changes(proposal: PlanProposal) -> list[Change]:
    """Without the lines that were taken off the decision."""
    rows = proposal.payload.get(BUDGET, [])
    linked = [row for row in rows if proposal.decision.fundings.filter(pk=row.get("id")).exists()]
    return line_changes(proposal.payload | {BUDGET: linked})


def requested_changes(proposal: PlanProposal) -> list[Change]:
    """When an activity comes or goes, the others' weights are named last, and only if their proportions change."""
    before = proposal.before or {}
    after = amended(before, proposal.payload)
    changes = diff(before, after) + budget_changes(proposal)
    if all(change.field for change in changes if change.kind == ACTIVITIES):
        return changes
    staying = [key for key in keys_of(before, ACTIVITIES) if not after[key].get(REMOVED)]
    old, new = ([Decimal(rows[key]["weight"]) for key in staying] for rows in (before, after))
    only_made_room = all(abs(one - other) <= ROUNDING for one, other in zip(scaled(old, sum_of(new)), new, strict=True))
    weights = [change for change in changes if change.kind == ACTIVITIES and change.field == "weight"]
    return [change for change in changes if change not in weights] + ([] if only_made_room else weights)


def amendment_text(plan: ActionPlan, was: Row, changes: str) -> str:
    return _("Action plan %(number)s of %(year)s, “%(title)s”, is amended: %(changes)s.") % {
        "number": localised(plan.number),
        "year": year_name(plan.year.year),
        "title": in_language(was["title"], was["title_en"]),
        "changes": changes,
    }


def amendment_texts(decision: Decision) -> dict[str, str]:
    """Made from what the proposals store, so that a later edit of a plan does not make it look reworded."""
    rows = decision.plan_proposals.filter(act=PlanProposal.Act.AMEND).select_related("plan__year")
    amendments = [
        (row.plan, row.before[PLAN], requested_changes(row))
        for row in sorted(rows, key=lambda row: not row.reason)
        if row.before
    ]
    texts = {}
    for language, name in (("fa", "text"), ("en", "text_en")):
        with translation.override(language):
            describer = Describer()
            sentences = [
                amendment_text(plan, was, in_words([as_row(line) for line in describer.lines(changes)]))
                for plan, was, changes in amendments
                if changes
            ]
            texts[name] = normalise(" ".join(sentences))
    return texts


@contextmanager
def following_amendments(decision: Decision, plan: ActionPlan) -> Iterator[None]:
    """Redraft the text after the block changes what is proposed for the plan. Words that somebody wrote stay."""
    meeting, held = lock(decision)
    bare = {name: normalise(text) for name, text in proposal_texts(plan, PlanProposal.Act.AMEND).items()}
    drafted = {
        name: part
        for name, text in amendment_texts(held).items()
        for part in (bare[name], text)
        if part and part in getattr(held, name)
    }
    yield
    if drafted and is_undecided(held) and (meeting.is_open or meeting.is_between):
        texts = amendment_texts(held)
        for name, part in drafted.items():
            setattr(held, name, getattr(held, name).replace(part, texts[name] or bare[name]))
        held.save(update_fields=drafted)
