"""A comment enters the minutes as a remark, and leaves them when it is corrected or withdrawn."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from council.domain.comments import with_current_topics
from council.models import Comment, Remark
from council.services.locks import hold_meeting, raise_version, require_open
from persian.private_numbers import mask_private_numbers
from persian.text import normalise


def lock_comment(comment: Comment) -> Comment:
    """Lock the meeting and the comment, while the minutes are open. Raises ValidationError."""
    meeting = hold_meeting(comment.agenda_item.meeting)
    require_open(meeting)
    rows = Comment.objects.select_for_update(of=("self",)).select_related("seat__institution", "agenda_item", "remark")
    locked: Comment | None = rows.filter(pk=comment.pk, agenda_item__meeting=meeting).first()
    if locked is None:
        raise ValidationError(_("This comment no longer exists."))
    locked.agenda_item.meeting = meeting
    return locked


@transaction.atomic
def take_over_comment(*, comment: Comment, by: User) -> Remark:
    """Add a comment to the minutes, once, under the plan that it is about. Raises ValidationError."""
    comment = lock_comment(comment)
    if comment.remark_id:
        raise ValidationError(_("This comment has already been added to the minutes."))
    return add_to_minutes(comment)


def add_to_minutes(comment: Comment) -> Remark:
    """It follows its institution's earlier remark on a new line. Of a seat without one, it is what its holder said."""
    with_current_topics([comment])
    institution = comment.seat.institution
    comment.joined_bare_remark = False
    remark: Remark
    if institution is None:
        words = normalise(comment.minutes_text, one_line=True)
        remark = Remark(agenda_item=comment.agenda_item, seat=comment.seat, text=words)
    else:
        earlier = Remark.objects.filter(agenda_item=comment.agenda_item_id, institution=institution).first()
        if earlier:
            comment.joined_bare_remark = not earlier.text or earlier.comments.filter(joined_bare_remark=True).exists()
        remark = earlier or Remark(agenda_item=comment.agenda_item, institution=institution)
        remark.text = f"{remark.text}\n{comment.minutes_text}".strip()
    remark.text = mask_private_numbers(remark.text)  # joining lines can put a label beside a number
    remark.full_clean()
    remark.save()
    comment.remark = remark
    comment.is_read = True
    comment.save()
    raise_version(comment.agenda_item.meeting)
    return remark


def remove_from_minutes(comment: Comment) -> bool:
    """Take the comment's lines out of its remark. False if the secretary has reworded them: those she edits herself."""
    remark = comment.remark
    words = mask_private_numbers(normalise(comment.minutes_text, one_line=remark.institution_id is None))
    before, found, after = f"\n{remark.text}\n".rpartition(f"\n{words}\n")
    if not found:
        return False
    remark.text = f"{before}\n{after}".strip()
    comment.remark = None
    if remark.text or comment.joined_bare_remark:
        remark.save(update_fields=["text"])
    else:
        remark.delete()
    raise_version(comment.agenda_item.meeting)
    return True
