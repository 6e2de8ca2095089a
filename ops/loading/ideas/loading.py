"""The ideas' part of loading a cluster: calls, ideas and what became of them, without letters, as sample only.

Days are named, or counted from the day of loading (``_in``).
"""

import datetime as dt
from dataclasses import dataclass, field

from django.db.models import Q
from django.utils.translation import gettext as _

from actionplans.models import ActionPlan, Activity
from core.data_files import files
from core.data_files.files import made, noon, offset
from core.db.bulk_history import delete_with_history
from council.models import Section
from filing.services import record_change
from ideas.models import QUESTIONS, Idea, IdeaAttachment, IdeaCall, IdeaDraft, IdeaProposal, IdeaScore
from ideas.services.scoring import FEWEST
from members.models import Firm
from ops.loading.actionplans import named_plan

State = Idea.State
SCREENED_AFTER, SCORED_AFTER, REJECTED_AFTER, CONVERTED_AFTER = (dt.timedelta(days=days) for days in (4, 18, 6, 9))
REVEALED = (State.SCORED, State.SHORTLISTED, State.ADOPTED, State.CONVERTED)
DECIDED = (State.ADOPTED, State.CONVERTED)


def grade(value):
    if isinstance(value, bool) or value not in range(IdeaScore.LOWEST, IdeaScore.HIGHEST + 1):
        raise ValueError(_("Enter a score from 1 to 5."))
    return value


CALL = files.columns(IdeaCall, "slug title title_en? text text_en? opens_on? closes_on?") | {
    "sections?": [files.whole],
    "opens_in?": offset,
    "closes_in?": offset,
    "weights": [files.amount],
}
IDEA = files.columns(Idea, "title problem solution name? state question? answer? reason?") | {
    "effect": files.text,
    "call?": files.text,
    "sections?": [files.whole],
    "firm?": files.text,
    "email?": files.text,
    "named?": files.yes,
    "submitted_on?": files.day,
    "submitted_in?": offset,
    "scores?": [{"by": files.text, "grades?": [grade]} | files.columns(IdeaScore, "comment? conflict?")],
    "decision?": files.text,
    "act?": files.one_of(IdeaProposal.Act),
    "plan?": files.text,
    "activity?": files.whole,
}
SCHEMAS = {"reported": {}, "sample": {"idea_call?": [CALL], "idea?": [IDEA]}}


@dataclass
class Loading:
    """What the ideas of one load share: the account that acted, calls and firms by key, sections by their order."""

    context: object
    by: object
    firms: dict
    sections: dict
    calls: dict = field(default_factory=dict)


def load(data, *, context):
    """The calls and ideas of all files; files of facts hold none. Raises DataFileError."""
    calls, ideas = files.rows_of(data, "idea_call"), files.rows_of(data, "idea")
    if not context.is_sample or not (calls or ideas):
        return
    firms = {firm.slug: firm for firm in Firm.objects.filter(is_sample=True)}
    sections = {section.order: section for section in Section.objects.all()}
    loading = Loading(context, context.account((calls or ideas)[0][0], "facilitator"), firms, sections)
    for place, row in calls:
        load_call(place, row, loading)
    for place, row in ideas:
        load_idea(place, row, loading)


def load_call(place, row, loading):
    if len(row["weights"]) != len(QUESTIONS):
        raise place.at("weights").refuse(_("Enter four weights: feasibility, impact, cost and fit."))
    days = {f"{name}_on": place.day(row, name) for name in ("opens", "closes")}
    weights = {f"weight_{name}": weight for name, weight in zip(QUESTIONS, row["weights"], strict=True)}
    call = loading.context.save(place, made(IdeaCall, row, is_sample=True, **days, **weights))
    call.sections.set(place.find_all(row, "sections", loading.sections))
    loading.calls[call.slug] = call


def load_idea(place, row, loading):
    """One idea in its state, with its scores, its proposal and its lines in the book."""
    idea = made(
        Idea,
        row,
        expected_effect=row["effect"],
        call=place.find(row, "call", loading.calls),
        firm=place.find(row, "firm", loading.firms),
        contact=row.get("email", ""),
        is_named=row.get("named", False),
        submitted_at=noon(place.day(row, "submitted")),
        is_sample=True,
    )
    give_times(place, row, idea, loading)
    give_plan(place, row, idea)
    loading.context.save(place, idea)
    idea.sections.set(place.find_all(row, "sections", loading.sections))
    give_scores(place, row, idea, loading)
    give_proposal(row, idea)
    record_change(idea, by=None, old="", new=State.SUBMITTED, at=idea.submitted_at)
    old = State.SUBMITTED
    for new, at in way_of(idea):
        record_change(idea, by=loading.by, old=old, new=new, at=at)
        old = new


def give_times(place, row, idea, loading):
    """When it was screened, scored and decided; the decision is one of the sample's that was adopted."""
    if idea.state in REVEALED or idea.state == State.SCREENED or "scores" in row:
        idea.screened_at = idea.submitted_at + SCREENED_AFTER
    if idea.state in REVEALED or (idea.state == State.REJECTED and "scores" in row):
        idea.scored_at = idea.submitted_at + SCORED_AFTER
    if "decision" in row:
        idea.decision = loading.context.decision(place.at("decision"), row["decision"])
        idea.agenda_item, idea.decided_at = idea.decision.agenda_item, noon(idea.decision.adopted_on)
    elif idea.state in DECIDED:
        raise place.at("decision").refuse(files.missing())
    elif idea.state == State.REJECTED:
        idea.decided_at = (idea.scored_at or idea.submitted_at) + REJECTED_AFTER


def give_plan(place, row, idea):
    """The plan, or the activity of one, that a converted idea became: of the sample's own."""
    if idea.state == State.CONVERTED:
        idea.plan = named_plan(place, {"plan": ""} | row, ActionPlan.objects.filter(is_sample=True))
        activities = Activity.objects.filter(plan=idea.plan, number=row.get("activity"))
        idea.activity = place.find(row, "activity", activities)
        idea.converted_at = idea.decided_at + CONVERTED_AFTER


def give_scores(place, row, idea, loading):
    """``by`` names a sample account; grades are feasibility, effect, cost, fit."""
    count = 0
    for at, score in place.each(row, "scores"):
        grades = score.get("grades")
        if grades is not None and len(grades) != len(QUESTIONS):
            raise at.at("grades").refuse(_("Enter four scores: feasibility, impact, cost and fit."))
        given = made(
            IdeaScore,
            score,
            idea=idea,
            scorer=loading.context.account(at.at("by"), score["by"]),
            has_conflict="conflict" in score,
            assigned_at=idea.screened_at,
            given_at=idea.screened_at + dt.timedelta(days=5) if grades else None,
            is_final=bool(grades) and idea.is_revealed,
            **dict(zip(QUESTIONS, grades or [], strict=False)),
        )
        loading.context.save(at, given)
        count += grades is not None
    if idea.is_revealed and count < FEWEST:
        raise place.at("scores").refuse(_("A scored idea needs scores from at least two people."))


def give_proposal(row, idea):
    """What stands on the page of the decision."""
    if idea.decision_id:
        act = row.get("act", IdeaProposal.Act.ADOPT)
        reason = idea.reason if act == IdeaProposal.Act.REJECT else ""
        IdeaProposal.objects.create(decision=idea.decision, idea=idea, act=act, reason=reason)


def way_of(idea):
    """The states after the submission up to that of the file, each with its time.

    An idea may not be taken up at screening, after scoring, or by the council.
    """
    if idea.state == State.ASKED:
        yield State.ASKED, idea.submitted_at + SCREENED_AFTER
    if idea.state == State.SCREENED or idea.scored_at:
        yield State.SCREENED, idea.screened_at
    if idea.scored_at:
        yield State.SCORED, idea.scored_at
    if idea.state == State.SHORTLISTED or idea.decision_id:
        yield State.SHORTLISTED, idea.scored_at
    if idea.state in DECIDED:
        yield State.ADOPTED, idea.decided_at
    if idea.state == State.CONVERTED:
        yield State.CONVERTED, idea.converted_at
    if idea.state == State.REJECTED:
        yield State.REJECTED, idea.decided_at


def remove_sample():
    """Delete every sample row of this room, before the plans' and the firms'; gives the ids of its files.

    What a sample account submitted or a sample firm's representative wrote is sample too. Raises ProtectedError when a
    real idea answers a call of the sample.
    """
    ideas = Idea.objects.filter(is_sample=True) | Idea.objects.filter(user__is_sample=True)
    ideas = Idea.objects.filter(pk__in=(ideas | Idea.objects.filter(firm__is_sample=True)).values("pk"))
    drafts = IdeaDraft.objects.filter(Q(idea__in=ideas) | Q(user__is_sample=True) | Q(firm__is_sample=True))
    attachments = IdeaAttachment.objects.filter(Q(idea__in=ideas) | Q(draft__in=drafts))
    file_ids = list(attachments.values_list("file_id", flat=True))
    attachments.delete()
    drafts.delete()
    IdeaProposal.objects.filter(idea__in=ideas).delete()
    IdeaScore.objects.filter(idea__in=ideas).delete()
    ideas.delete()
    delete_with_history(IdeaCall.objects.filter(is_sample=True))
    return file_ids
