"""The secretariat enters, corrects and withdraws the views that members gave it, until the minutes are final."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from council.models import AgendaItem, Comment, Meeting, Seat
from council.registries.subjects import Topic
from council.services.comment_remarks import add_to_minutes, lock_comment, remove_from_minutes
from council.services.locks import hold_meeting, require_open
from filing.services import record_change


@transaction.atomic
def enter_comment(
    *, agenda_item: AgendaItem, seat: Seat, came_by: str, text: str, by: User, topic: Topic | None = None
) -> Comment:
    """Idempotent: a view that was entered already is returned. Raises ValidationError."""
    meeting = hold_meeting(agenda_item.meeting)
    require_open(meeting)
    comment = Comment(agenda_item=agenda_item, seat=seat, came_by=came_by, text=text, entered_by=by, is_read=True)
    comment.set_topic(topic)
    comment.full_clean()
    entered = agenda_item.comments.filter(came_by__in=Comment.ENTERED)
    existing: Comment | None = entered.filter(seat=seat, topic=comment.topic, text=comment.text).first()
    if existing:
        return existing
    comment.save()
    log(meeting, by, "comment entered")
    return comment


@transaction.atomic
def correct_comment(
    *, comment: Comment, seat: Seat, came_by: str, text: str, by: User, topic: Topic | None = None
) -> bool:
    """The minutes follow, if it is in them. Returns False if they could not, since it was reworded there."""
    comment = lock_comment(comment)
    require_entered(comment)
    is_in_minutes = comment.remark_id is not None
    was_removed = is_in_minutes and remove_from_minutes(comment)
    comment.seat = seat
    comment.came_by = came_by
    comment.text = text
    comment.entered_by = by
    comment.set_topic(topic)
    comment.full_clean()
    comment.save()
    if was_removed:
        add_to_minutes(comment)
    log(comment.agenda_item.meeting, by, "comment corrected")
    return was_removed or not is_in_minutes


@transaction.atomic
def withdraw_comment(*, comment: Comment, by: User) -> bool:
    """It leaves the minutes too. Returns False if it could not, since it was reworded there."""
    comment = lock_comment(comment)
    require_withdrawable(comment)
    is_gone = comment.remark_id is None or remove_from_minutes(comment)
    log(comment.agenda_item.meeting, by, "comment withdrawn")
    comment.delete()
    return is_gone


def require_entered(comment: Comment) -> None:
    if not comment.is_entered:
        raise ValidationError(_("Only a comment that the secretariat entered can be corrected."), code="not entered")


def require_withdrawable(comment: Comment) -> None:
    """A link's comment can be withdrawn too: a member may say that somebody else used her link."""
    if comment.came_by == Comment.Way.ACCOUNT:
        raise ValidationError(_("Only its writer can withdraw a comment that was sent from an account."), code="own")


def mark_comments_read(*, agenda_item: AgendaItem, up_to: int) -> None:
    """``up_to``: the newest comment that the page showed, so that one that came since stays new."""
    agenda_item.comments.filter(pk__lte=up_to, is_read=False).update(is_read=True)


def log(meeting: Meeting, by: User, why: str) -> None:
    """The entry has no words of the comment, so that erasing it leaves none."""
    record_change(meeting, by=by, old=meeting.state, new=meeting.state, why=why)
