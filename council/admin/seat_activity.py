"""What a seat's page says of its holder: replies to coming meetings, and open action items."""

from django.db.models import F, Q
from django.urls import reverse
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from accounts.domain.current_user import AnyUser
from core.admin.record_parts import Row, RowList, admin_url
from council.models import ActionItem, Invitation, Meeting, Seat
from persian.jalali import format_day, today


def seat_lists(seat: Seat, user: AnyUser) -> list[RowList]:
    """Only those that have rows."""
    lists = []
    if user.has_perm("council.view_invitation"):
        lists.append(RowList(_("Replies to invitations"), reply_rows(seat)))
    if user.has_perm("council.view_actionitem"):
        lists.append(RowList(_("Open action items"), [action_row(item) for item in open_items(seat)]))
    return [one for one in lists if one.rows]


def reply_rows(seat: Seat) -> list[Row]:
    """The newest invitation to each coming meeting."""
    coming = Invitation.objects.filter(seat=seat, meeting__state=Meeting.State.CALLED, meeting__held_on__gte=today())
    newest = {row.meeting: row for row in coming.select_related("meeting__year").order_by("meeting__held_on", "round")}
    return [
        Row(
            meeting,
            reverse("admin:council_meeting_papers", args=[meeting.pk]),
            format_day(meeting.held_on),
            ": ".join(filter(None, [capfirst(str(row.get_answer_display())), row.alternate])),
        )
        for meeting, row in newest.items()
    ]


def open_items(seat: Seat) -> list[ActionItem]:
    """The seat's own, and its institution's while it is held."""
    owned = Q(seat=seat)
    if seat.institution_id and seat.is_in_force(today()):
        owned |= Q(institution=seat.institution_id)
    return list(ActionItem.objects.open().filter(owned).order_by(F("due_on").asc(nulls_last=True), "pk"))


def action_row(item: ActionItem) -> Row:
    facts = [] if item.seat_id else [_("For the institution")]
    if item.reported_at:
        facts.append(_("Reported done on %(day)s") % {"day": format_day(item.reported_at)})
    elif item.due_on and item.due_on < today():
        facts.append(_("Overdue"))
    return Row(item.shown_text, admin_url(item), format_day(item.due_on) if item.due_on else "", " · ".join(facts))
