"""What a meeting to come still lacks: its agenda and proposals, its time and place, its invitations."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from council.domain.calling.agenda import read_agenda
from council.domain.calling.changes import changed_names, said_by
from council.models import AgendaItem, Meeting, Seat
from council.models.invitation import NOT_DELIVERED
from persian.jalali import today
from persian.numbers import number

State = Meeting.State


def next_meeting():
    """The nearest meeting from today on that is planned or called; None when there is none. One query."""
    coming = Meeting.objects.filter(state__in=[State.DRAFT, State.CALLED], held_on__gte=today())
    return coming.select_related("year").order_by("held_on", "pk").first()


def missing_papers(meeting, invitations=None, changed=None):
    """In words, one for each that is missing; none of a meeting that was held or cancelled. Six queries at most.

    ``invitations``: those of the meeting with their messages, newest round first; ``changed``: what
    ``changes_since_call`` says of them. Each where it is read already.
    """
    if meeting.state == State.DRAFT:
        return agenda_lacks(read_agenda(meeting)) + draft_lacks(meeting)
    if meeting.state == State.CALLED:
        rows = read_deliveries(meeting) if invitations is None else invitations
        agenda = read_agenda(meeting)
        changed = changes_since_call(meeting, rows, agenda) if changed is None else changed
        return agenda_lacks(agenda) + invitations_lack(meeting, rows, changed)
    return []


def read_invitations(meeting):
    return list(meeting.invitations.select_related("seat__institution", "message").order_by("-round", "pk"))


def read_deliveries(meeting):
    """As ``read_invitations``, with only what ``missing_papers`` needs."""
    columns = ("meeting", "seat", "round", "invited_at", "agenda", "proposals", "message__state")
    return list(meeting.invitations.select_related("message").only(*columns).order_by("-round", "pk"))


def agenda_lacks(items):
    if not items:
        return [_("The agenda is empty.")]
    return [
        _("Item %(number)s needs a decision but has no proposal yet.") % {"number": number(place)}
        for place, item in enumerate(items, 1)
        if item.kind == AgendaItem.Kind.DECISION and not item.proposals
    ]


def draft_lacks(meeting):
    words = [
        (meeting.starts_at is None, _("No time has been set.")),
        (not meeting.place, _("No location has been set.")),
        (True, _("Invitations have not been sent because the meeting has not been called yet.")),
    ]
    return [text for is_missing, text in words if is_missing]


def invitations_lack(meeting, rows, changed):
    """What changed since the last call, who took a seat since, and whom the letter did not reach."""
    newest = [row for row in rows if row.round == rows[0].round]
    asked = {row.seat_id for row in newest}
    seats = sum(pk not in asked for pk in Seat.objects.in_force(meeting.held_on).values_list("pk", flat=True))
    failed = sum(bool(row.message) and row.message.state in NOT_DELIVERED for row in newest)
    words = []
    if changed:
        words.append(_("Changed since the last invitation: %(what)s.") % {"what": _(", ").join(map(str, changed))})
    if seats:
        text = ngettext(
            "%(count)s seat holder has not been invited.", "%(count)s seat holders have not been invited.", seats
        )
        words.append(text % {"count": number(seats)})
    if failed:
        text = ngettext("%(count)s invitation was not delivered.", "%(count)s invitations were not delivered.", failed)
        words.append(text % {"count": number(failed)})
    return words


def changes_since_call(meeting, invitations, agenda=None):
    """The words for what of a called meeting is no longer as the last invitation said. Four queries at most, two where
    its agenda is read already.
    """
    former = said_by(invitations[0], meeting) if meeting.state == State.CALLED and invitations else None
    return changed_names(former, meeting, agenda or read_agenda(meeting)) if former else []
