"""Comments by whoever holds an invitation's link, until the meeting begins."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from council.domain.calling.links import Invited, find_invited
from council.models import AgendaItem, Comment, Meeting
from council.registries.subjects import Topic
from council.services.comments import require_answerable, require_not_in_minutes
from council.services.locks import hold_meeting
from persian.numbers import number

MOST_COMMENTS = 30  # by one link on one item


@transaction.atomic
def comment_by_link(*, token: str, agenda_item: AgendaItem, text: str, topic: Topic | None = None) -> Comment:
    """Idempotent: the same words on the same topic return the existing comment. Raises ValidationError."""
    invited = lock_invited(token, agenda_item.meeting)
    item = invited.meeting.agenda.with_confidentiality().filter(pk=agenda_item.pk).first()
    if item is None or item.confidential_until:
        raise ValidationError(closed_item_text(), code="closed")
    own = invited.comments().filter(agenda_item=item)
    comment = Comment(agenda_item=item, seat=invited.guest.speaking_seat, text=text, came_by=Comment.Way.LINK)
    comment.set_topic(topic)
    comment.full_clean()
    existing: Comment | None = own.filter(topic=comment.topic, text=comment.text).first()
    if existing:
        return existing
    if own.count() >= MOST_COMMENTS:
        message = _("An invitation can send %(most)s comments on one item. Give the rest to the secretariat.")
        raise ValidationError(message % {"most": number(MOST_COMMENTS)}, code="too many")
    comment.save()
    return comment


@transaction.atomic
def withdraw_by_link(*, token: str, comment: Comment) -> None:
    """Idempotent. Only what was sent through the same person's link. Raises ValidationError."""
    invited = lock_invited(token, comment.agenda_item.meeting)
    for own in invited.comments().filter(pk=comment.pk):
        require_not_in_minutes(own)
        own.delete()


def lock_invited(token: str, meeting: Meeting) -> Invited:
    hold_meeting(meeting)
    invited = find_invited(token)
    if invited is None or invited.meeting.pk != meeting.pk:
        text = _("This link cannot be used to reply to an invitation. Use the link in the latest message.")
        raise ValidationError(text, code="link")
    require_answerable(invited.meeting)
    return invited


def closed_item_text() -> str:
    return _("This link takes no comments on that agenda item. Give your comment to the secretariat.")
