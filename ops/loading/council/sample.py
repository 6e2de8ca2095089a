"""The council around the source: sections, rule, seats, meetings with what was proposed there; all marked as sample.

Decisions are only proposed here. Who loads the plans ties them to these motions and has each one settled in its order
by ``settle()``; ``publish_meetings()`` closes the minutes afterwards.
"""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from core.data_files import files
from core.data_files.files import Place, made, rows_of
from council.models import (
    ActionItem,
    AgendaItem,
    Agreement,
    Attendance,
    Cluster,
    CouncilRule,
    Decision,
    MailRule,
    Meeting,
    Remark,
    Seat,
    Section,
)
from council.services import adopt_decision, move_meeting, settle_decision
from ops.loading.council.by_mail import BY_MAIL, load_by_mail
from ops.loading.council.reported import INSTITUTION, INTRODUCTION, load_institution, year_of
from persian.digits import localised

State = Decision.State
OUTCOMES = [State.REJECTED, State.DEFERRED, State.WITHDRAWN]


DECISION = files.columns(Decision, "text text_en? chair_vote?") | {
    "key?": files.text,
    "votes?": [files.whole],
    "outcome?": files.one_of(OUTCOMES),
    "why?": files.text,
    "supersedes?": files.text,
}
ACTION = files.columns(ActionItem, "text text_en?") | {
    "seat?": files.text,
    "institution?": files.text,
    "due?": files.day,
    "done?": files.day,
    "note?": files.text,
}
AGREEMENT = files.columns(Agreement, "number? subject subject_en? valid_from valid_to?") | {
    "institution": files.text,
    "file?": files.text,
    "public?": files.flag,
}
AGENDA = files.columns(AgendaItem, "kind title title_en? presenter? text?") | {
    "remark?": [{"institution": files.text, "text?": files.text}],
    "decision?": [DECISION],
    "action?": [ACTION],
}
SEAT = files.columns(Seat, "role person person_en? is_voting? decree_number? decree_on? valid_from valid_to?") | {
    "key": files.text,
    "email?": files.text,
    "institution?": files.text,
    "account?": files.text,
}
RULE = files.columns(CouncilRule, "valid_from chair_casting_vote? interested_count?") | {
    "quorum": files.share,
    "second_call": files.share,
    "majority?": files.share,
}
MAIL_RULE = files.columns(MailRule, "valid_from majority_of?") | {"answers?": files.share, "majority": files.share}
MEETING = files.columns(Meeting, "number held_on starts_at? place? place_en?") | {
    "second_call?": files.flag,
    "absent?": [files.text],
    "apologies?": [files.text],
    "alternate?": [{"seat": files.text, "person": files.text}],
    "agenda": [AGENDA],
}
SCHEMA = {
    "office?": files.columns(Cluster, " ".join(f"{name}?" for name in Cluster.OFFICE)),
    "introduction?": INTRODUCTION,
    "section?": [files.columns(Section, "order name name_en? market? market_en? text? text_en?")],
    "institution?": [INSTITUTION],
    "rule?": [RULE],
    "mail_rule?": [MAIL_RULE],
    "seat?": [SEAT],
    "agreement?": [AGREEMENT],
    "meeting?": [MEETING],
    "by_mail?": [BY_MAIL],
}


@dataclass
class Motion:
    """A proposed decision and what its file says is to become of it. ``key`` is how other files name it."""

    place: Place
    row: dict
    decision: Decision

    @property
    def key(self):
        return self.row.get("key", "")

    @property
    def year(self):
        return self.decision.agenda_item.meeting.year


def load_sample(data, *, context):
    """The sections, institutions, rules and seats of all files, then their meetings. Raises DataFileError."""
    load_office(data)
    load_introduction(data, context)
    for place, row in rows_of(data, "section"):
        context.save(place, Section(is_sample=True, **row))
    for place, row in rows_of(data, "institution"):
        load_institution(place, row, context, is_sample=True)
    for place, row in rows_of(data, "rule"):
        load_rule(place, row, CouncilRule, context)
    for place, row in rows_of(data, "mail_rule"):
        load_rule(place, row, MailRule, context)
    for place, row in rows_of(data, "seat"):
        load_seat(place, row, context)
    for place, row in rows_of(data, "agreement"):
        load_agreement(place, row, context)
    for file in data:
        for place, row in file.rows("meeting"):
            load_meeting(place, row, year_of(file), context)
        for place, row in file.rows("by_mail"):
            load_by_mail(place, row, context)
    context.motions.sort(key=lambda motion: motion.decision.agenda_item.meeting.key)


def load_introduction(data, context):
    """The sample's headline, purpose and picture; nothing where the cluster has its own."""
    cluster = Cluster.objects.get()
    if cluster.picture_id or any(getattr(cluster, name) for name in Cluster.INTRODUCTION):
        return
    for file in data:
        if row := file.content.get("introduction"):
            place = file.at("introduction")
            for name in Cluster.INTRODUCTION:
                setattr(cluster, name, row.get(name, ""))
            cluster.picture = context.picture(place.at("picture"), row.get("picture"))
            cluster.has_sample_introduction = True
            with place:
                cluster.full_clean()
            cluster.save()


def load_office(data):
    """How one reaches the secretariat, with the mark of the sample; nothing where the office has said it itself."""
    cluster = Cluster.objects.get()
    for file in data if not any(getattr(cluster, name) for name in Cluster.OFFICE) else ():
        for name, value in file.content.get("office", {}).items():
            setattr(cluster, name, value)
            cluster.has_sample_office = True
        with file.at("office"):
            cluster.full_clean()
    cluster.save()


def load_rule(place, row, model, context):
    """How the council decides in its meetings, or by mail between them."""
    shares = {}
    for name in ("quorum", "second_call", "answers", "majority"):
        if name in row:
            shares |= {f"{name}_numerator": row[name].numerator, f"{name}_denominator": row[name].denominator}
    context.save(place, made(model, row, is_sample=True, **shares))


def load_seat(place, row, context):
    institution = context.institution(place.at("institution"), row.get("institution"))
    user = context.account(place.at("account"), row["account"]) if "account" in row else None
    if row["key"] in context.seats:
        raise place.at("key").refuse(_("This key appears twice."))
    seat = made(Seat, row, institution=institution, user=user, is_sample=True)
    context.seats[row["key"]] = context.save(place, seat)


def load_agreement(place, row, context):
    agreement = made(
        Agreement,
        row,
        institution=context.institution(place.at("institution"), row["institution"]),
        file=context.paper(place, row),
        is_file_public=row.get("public", False),
        is_sample=True,
    )
    context.save(place, agreement)


def load_meeting(place, row, year, context):
    """A meeting with its agenda, entered after it took place: nobody is written to. Its decisions are proposed."""
    by = context.account(place, "facilitator")
    if not year.start <= row["held_on"] <= year.end:
        reason = _("The date is outside programme year %(year)s.")
        raise place.at("held_on").refuse(reason % {"year": localised(year.year)})
    call = 2 if row.get("second_call") else 1
    meeting = context.save(place, made(Meeting, row, year=year, is_sample=True, call=call))
    for order, (at, item) in enumerate(place.each(row, "agenda"), 1):
        load_agenda_item(at, item, meeting, order, context)
    load_attendance(place, row, meeting, context)
    with place:
        move_meeting(meeting=meeting, state=Meeting.State.HELD, by=by)


def load_agenda_item(place, row, meeting, order, context):
    item = context.save(place, made(AgendaItem, row, meeting=meeting, order=order, state=AgendaItem.State.DONE))
    for at, remark in place.each(row, "remark"):
        institution = context.institution(at.at("institution"), remark["institution"])
        context.save(at, made(Remark, remark, agenda_item=item, institution=institution))
    for at, action in place.each(row, "action"):
        load_action(at, action, item, context)
    for at, proposed in place.each(row, "decision"):
        context.motions.append(load_motion(at, proposed, item, context))


def load_motion(place, row, item, context):
    """Files name the chair's vote or not: what they call adopted in spite of a tie, the chair's vote decided."""
    votes, usual = row.get("votes"), None if "outcome" in row else Decision.ChairVote.FOR
    if votes is not None and len(votes) != 3:
        raise place.at("votes").refuse(_("Enter three numbers: for, against and abstentions."))
    counts = dict(zip(("votes_for", "votes_against", "votes_abstain"), votes or [None] * 3, strict=True))
    is_agreed = votes is None
    decision = made(
        Decision, {"chair_vote": usual} | row, agenda_item=item, by_consensus=is_agreed, is_sample=True, **counts
    )
    return Motion(place, row, context.save(place, decision))


def load_action(place, row, item, context):
    """Numbered in the order of the files; one with ``done`` is closed on that day."""
    by, done = context.account(place, "facilitator"), row.get("done")
    action = made(
        ActionItem,
        row,
        meeting=item.meeting,
        number=item.meeting.action_items.count() + 1,
        agenda_item=item,
        seat=place.find(row, "seat", context.seats),
        institution=context.institution(place.at("institution"), row.get("institution")),
        due_on=row.get("due"),
        state=ActionItem.State.DONE if done else ActionItem.State.OPEN,
        closed_on=done,
        closing_note=row.get("note", ""),
    )
    context.save(place, action)
    way = [ActionItem.State.OPEN, *([ActionItem.State.DONE] if done else [])]
    context.tell(action, [(state, None) for state in way], by=by)


def load_attendance(place, row, meeting, context):
    """Every seat of that day is present, save for those that the file names."""
    named = dict.fromkeys(place.find_all(row, "absent", context.seats), Attendance.Status.ABSENT)
    named |= dict.fromkeys(place.find_all(row, "apologies", context.seats), Attendance.Status.APOLOGY)
    alternates = {at.find(one, "seat", context.seats): one["person"] for at, one in place.each(row, "alternate")}
    in_force = set(Seat.objects.in_force(meeting.held_on).values_list("pk", flat=True))
    for seat in context.seats.values():
        if seat.pk in in_force:
            status = named.get(seat, Attendance.Status.PRESENT)
            by_alternate = alternates.get(seat, "")
            context.save(place, Attendance(meeting=meeting, seat=seat, status=status, by_alternate=by_alternate))


def settle(motion, *, context):
    """Adopt the decision, or settle it as its file says."""
    by, decision = context.account(motion.place, "facilitator"), motion.decision
    if "supersedes" in motion.row:
        decision.supersedes = earlier(motion, context)
        decision.save(update_fields=["supersedes"])
    with motion.place:
        if "outcome" in motion.row:
            why = motion.row.get("why", "")
            motion.decision = settle_decision(decision=decision, state=motion.row["outcome"], by=by, why=why)
        else:
            motion.decision = adopt_decision(decision=decision, by=by)


def earlier(motion, context):
    """The adopted decision that this one supersedes."""
    place = motion.place.at("supersedes")
    return context.decision(place, motion.row["supersedes"])


def publish_meetings(*, context):
    """Confirm and publish the minutes of every sample meeting that was held. Raises ValidationError."""
    by = context.accounts["staff"]
    for meeting in Meeting.objects.filter(is_sample=True, state=Meeting.State.HELD).order_by("held_on"):
        move_meeting(meeting=meeting, state=Meeting.State.CONFIRMED, by=by)
        move_meeting(meeting=meeting, state=Meeting.State.PUBLISHED, by=by)
