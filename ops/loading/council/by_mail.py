"""Load the sample's past decisions by mail."""

import datetime as dt
from typing import Any

from django.utils import timezone

from core.data_files import files
from core.data_files.files import Place, made
from council.domain.electorate import people_of
from council.models import AgendaItem, Ballot, BallotPaper, Decision, MailRule, Seat, Vote
from council.services import close_ballot
from council.services.agendas import next_order
from council.services.ballots import row_between
from ops.loading.council.context import Context

SILENT = "silent"
BY_MAIL = (
    files.columns(AgendaItem, "title title_en?")
    | files.columns(Decision, "text text_en?")
    | files.columns(Ballot, "last_day")
    | {"sent_on": files.day, "against?": [files.text], "abstain?": [files.text], "silent?": [files.text]}
)


def load_by_mail(place: Place, row: dict[str, Any], context: Context) -> None:
    """Load a ballot with its votes and result. Unlisted members vote in favour a day after it was sent."""
    by = context.account(place, "facilitator")
    sent_on = row["sent_on"]
    with place:
        meeting = row_between(sent_on)
    item = made(AgendaItem, row, meeting=meeting, order=next_order(meeting), kind=AgendaItem.Kind.DECISION)
    decision = made(Decision, row, agenda_item=context.save(place, item), is_sample=True)
    rule = place.at("sent_on").known("mail_rule", {"mail_rule": MailRule.objects.in_force(sent_on)})
    ballot = made(Ballot, row, decision=context.save(place, decision), rule=rule, sent_by=by)
    context.save(place, ballot)
    named = {seat: choice for choice in (*Vote.Choice.values, SILENT) for seat in seats_of(place, row, choice, context)}
    noon = dt.datetime.combine(sent_on + dt.timedelta(days=1), dt.time(12), timezone.get_default_timezone())
    for seat, *_others in people_of(Seat.objects.in_force(sent_on).voting().order_by("pk")):
        choice = named.get(seat, Vote.Choice.FOR)
        answer = {} if choice == SILENT else {"choice": choice, "answered_at": noon}
        context.save(place, BallotPaper(ballot=ballot, seat=seat, person=seat.person, **answer))
    with place:
        close_ballot(decision=decision, by=by)


def seats_of(place: Place, row: dict[str, Any], name: str, context: Context) -> list[Seat]:
    return place.find_all(row, name, context.seats)
