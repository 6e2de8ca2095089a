"""The page that calls a meeting a second time, because too few came to the first."""

from functools import partial

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.domain.current_user import signed_in_user
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from council import services
from council.admin.pages import find_meeting
from council.forms import SecondCallForm
from council.models import Meeting
from council.templatetags.council import meeting_name
from persian.jalali import today


@for_who_may("council.call_meeting")
def meeting_second_call(request: HttpRequest, object_id: int) -> HttpResponse:
    """Asks for the day; the new meeting is opened in the editor, from which it is called."""
    meeting = find_meeting(object_id)
    return confirm_step(
        request,
        model=Meeting,
        title=_("Issue a second call"),
        subject=meeting_name(meeting),
        consequences=[
            _(
                "Unfinished items and their proposals move to the new meeting and are marked as postponed in the "
                "first. No invitations are sent until you call the new meeting."
            )
        ],
        form_class=SecondCallForm,
        button=_("Create meeting"),
        perform=partial(services.call_second_time, meeting=meeting, by=signed_in_user(request)),
        done=describe_result,
        success_url=lambda second: reverse("admin:council_meeting_board", args=[second.pk]),
        back=reverse("admin:council_meeting_board", args=[meeting.pk]),
        context={"help_page": "calling"},
    )


def describe_result(second: Meeting) -> str:
    if second.held_on < today():
        return _("Saved.")
    return _("Invitations for %(meeting)s are ready to send.") % {"meeting": meeting_name(second)}
