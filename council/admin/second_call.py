"""The page that calls a meeting a second time, because too few came to the first."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from accounts.current_user import signed_in_user
from core.admin.pages import for_who_may
from core.forms.errors import refusal_in
from council import services
from council.admin.pages import find_meeting, frame
from council.forms import SecondCallForm
from council.models import Meeting
from council.templatetags.council import meeting_name


@for_who_may("council.call_meeting")
def meeting_second_call(request: HttpRequest, object_id: int) -> HttpResponse:
    """Asks for the day; the new meeting is opened in the editor, from which it is called."""
    meeting = find_meeting(object_id)
    form = SecondCallForm(request.POST or None)
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            second = services.call_second_time(
                meeting=meeting, held_on=form.cleaned_data["held_on"], by=signed_in_user(request)
            )
            messages.success(
                request, _("Invitations for %(meeting)s are ready to send.") % {"meeting": meeting_name(second)}
            )
            return redirect("admin:council_meeting_board", second.pk)
    context = frame(
        request,
        Meeting,
        title=_("Issue a second call"),
        meeting=meeting,
        meeting_name=meeting_name(meeting),
        form=form,
    )
    return render(request, "admin/council/second_call.html", context)
