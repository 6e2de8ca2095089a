"""What stands for the parameters of the pages behind an invitation's link."""

from council.domain.calling.guests import Guest
from council.domain.calling.links import answer_token
from council.models import Comment

PAGES = ("answer", "invitation_paper", "invitation_comment", "invitation_comment_withdraw")


def invitation_parameters(invitation):
    token = answer_token(invitation.meeting, Guest((invitation.seat,)))
    comment = Comment.objects.get()
    return {
        **{f"council:{name} token": token for name in PAGES},
        "council:invitation_paper pk": invitation.meeting.files.get().pk,
        "council:invitation_comment pk": comment.agenda_item_id,
        "council:invitation_comment_withdraw pk": comment.pk,
    }
