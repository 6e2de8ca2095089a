"""The hand-over's part of loading a cluster, as sample: criteria with scores, duties in each state, the officers."""

import datetime as dt

from django.db.models import Max, Q
from django.utils.translation import gettext as _

from core.data_files import files
from core.data_files.files import made, noon, rows_of
from filing.services import record_change
from handover.models import Assessment, AssessmentEvidence, Criterion, Duty, HandoverClosing, NetworkOfficer
from handover.services.assessing import NOT_ASSESSED
from handover.services.closing import copy_date_to_cluster
from handover.services.criteria import SCHEMA as CRITERION
from handover.services.criteria import TO_CONFIRM, terms_of
from members.models import Network

State = Duty.State
STEPS = [State.SHADOWING, State.TRANSFERRED, State.ACCEPTED]
EVIDENCE = {"file": files.text, "caption": files.text, "public?": files.flag}
SCORE = {"on": files.day, "evidence?": [EVIDENCE]} | files.columns(Assessment, "score note")
OFFICER = {"network": files.text, "account": files.text} | files.columns(NetworkOfficer, "role valid_from")
DUTY = files.columns(Duty, "title title_en? due_on shadowing_on? transferred_on? accepted_on?") | {
    "holder?": files.text,
    "holder_seat?": files.text,
    "network": files.text,
    "returned?": files.text,
}
SAMPLE = {
    "criterion?": [
        CRITERION | files.columns(Criterion, "source? source_en?") | {"decision?": files.text, "scores?": [SCORE]}
    ],
    "officer?": [OFFICER],
    "duty?": [DUTY],
}
SCHEMAS = {"reported": {}, "sample": SAMPLE}


def load(data, *, context):
    """Officers before duties, which one of them accepts. Files of facts hold nothing of this. Raises DataFileError."""
    if not context.is_sample:
        return
    last = Criterion.objects.aggregate(last=Max("order"))["last"] or 0
    for order, (place, row) in enumerate(rows_of(data, "criterion"), last + 1):
        load_criterion(place, row, order, context)
    for place, row in rows_of(data, "officer"):
        load_officer(place, row, context)
    last = Duty.objects.aggregate(last=Max("number"))["last"] or 0
    for number, (place, row) in enumerate(rows_of(data, "duty"), last + 1):
        load_duty(place, row, number, context)


def load_criterion(place, row, order, context):
    decision = context.decision(place.at("decision"), row["decision"]) if "decision" in row else None
    values = {"threshold": None} | row
    criterion = context.save(place, made(Criterion, values, order=order, confirmed_by=decision, is_sample=True))
    scores = list(place.each(row, "scores"))
    at = noon(scores[0][1]["on"]) if scores else None
    record_change(criterion, by=context.account(place, "staff"), old="", new=TO_CONFIRM, why=terms_of(criterion), at=at)
    before = NOT_ASSESSED
    for here, score in scores:
        load_score(here, score, criterion, before, context)
        before = str(score["score"])


def load_score(place, row, criterion, before, context):
    by, at = context.account(place, "supervisor"), noon(row["on"])
    score = context.save(place, made(Assessment, row, criterion=criterion, as_of=row["on"], by=by, at=at))
    record_change(score, by=by, old=before, new=str(score.score), why=score.note, at=at)
    for here, proof in place.each(row, "evidence"):
        facts = {"is_public": proof.get("public", False), "added_by": by, "added_at": at}
        file = context.paper(here, proof)
        context.save(here, made(AssessmentEvidence, proof, assessment=score, file=file, **facts))


def load_officer(place, row, context):
    user = context.account(place.at("account"), row["account"])
    officer = context.save(place, made(NetworkOfficer, row, network=network_of(place, row), user=user))
    record_change(officer, by=context.account(place, "staff"), old="", new=officer.role, at=noon(officer.valid_from))


def network_of(place, row):
    return place.find(row, "network", Network.objects.filter(key=row["network"]))


def load_duty(place, row, number, context):
    """The state is the last step that has a day; one that came back says why."""
    giver = context.account(place, "facilitator")
    duty = made(
        Duty,
        row,
        number=number,
        holder=context.institution(place.at("holder"), row.get("holder")),
        holder_seat=place.find(row, "holder_seat", context.seats),
        receiver=network_of(place, row),
        returned_because=row.get("returned", ""),
        is_sample=True,
    )
    way = [(state, row[f"{state}_on"]) for state in STEPS if f"{state}_on" in row]
    require_order(place, way)
    people = {State.SHADOWING: giver}
    if len(way) > 1:
        duty.transferred_by = people[State.TRANSFERRED] = giver
    if len(way) > 2:
        duty.accepted_by = people[State.ACCEPTED] = receiver_of(place, duty)
    duty.state = way[-1][0] if way else State.PLANNED
    context.save(place, duty)
    first, old = way[0][1] if way else duty.due_on, State.PLANNED
    record_change(duty, by=giver, old="", new=old, at=noon(first - dt.timedelta(days=7)))
    for new, day in way:
        record_change(duty, by=people[new], old=old, new=new, at=noon(day))
        old = new


def require_order(place, way):
    """No step is left out, and none lies before the one that it follows."""
    days = [day for _state, day in way]
    if [state for state, _day in way] != STEPS[: len(way)] or days != sorted(days):
        raise place.refuse(_("A task’s dates must be in this order: done jointly, handed over, accepted."))


def receiver_of(place, duty):
    """The officer who accepted it in the network's name."""
    officer = duty.receiver.officers.select_related("user").first()
    if officer is None:
        raise place.at("accepted_on").refuse(_("The network has no officer to accept this task."))
    return officer.user


def remove_sample():
    """Delete every sample row of this room, before those it stands on; gives the ids of the files that hung on it.

    What people entered at a sample row goes with it. Raises ProtectedError where a row that is no sample stands on one.
    """
    criteria = Criterion.objects.filter(is_sample=True)
    evidence = AssessmentEvidence.objects.filter(assessment__criterion__in=criteria)
    file_ids = list(evidence.values_list("file_id", flat=True))
    evidence.delete()
    Assessment.objects.filter(criterion__in=criteria).erase_sample()
    criteria.delete()
    Duty.objects.filter(is_sample=True).delete()
    HandoverClosing.objects.filter(decision__is_sample=True).delete()
    copy_date_to_cluster()
    NetworkOfficer.objects.filter(Q(network__is_sample=True) | Q(user__is_sample=True)).delete()
    return file_ids
