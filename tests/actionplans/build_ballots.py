"""A proposal that the council decides by mail."""

import datetime as dt

from council.models import Ballot, MailRule, Meeting
from persian.jalali import today
from tests.support import build


def by_mail():
    """A proposal between meetings, not sent yet."""
    year = build.year()
    meeting = Meeting.rows.create(year=year, number=Meeting.BETWEEN, held_on=year.start, state=Meeting.State.HELD)
    return build.decision(build.agenda_item(meeting))


def send(decision, by):
    """Open its ballot, as a row."""
    rule = MailRule.objects.first() or build.mail_rule()
    return Ballot.objects.create(
        decision=decision, rule=rule, sent_on=today(), last_day=today() + dt.timedelta(7), sent_by=by
    )
