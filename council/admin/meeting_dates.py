"""The page on which the date of a held meeting is corrected, after a preview of what follows."""

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.current_user import signed_in_user
from core.admin.pages import REFUSED, for_who_may, frame
from core.forms.errors import refusal_in
from core.forms.reasons import reason_field
from council.admin.pages import find_meeting
from council.models import Meeting
from council.services.meeting_dates import correct_meeting_date, preview_meeting_date, require_correctable
from persian.forms import JalaliDateField


class DateForm(forms.Form):
    held_on = JalaliDateField(label=gettext_lazy("Correct date"))
    reason = reason_field(gettext_lazy("Reason for the correction (public)"))


@for_who_may("council.add_correction")
def meeting_date(request: HttpRequest, object_id: int) -> HttpResponse:
    """The date is saved only by the button under its own preview."""
    meeting = find_meeting(object_id)
    form = DateForm(request.POST or None)
    context = frame(request, Meeting, title=_("Correct the date"), meeting=meeting, form=form)
    try:
        require_correctable(meeting)
    except ValidationError as refusal:
        context["refusal"] = refusal.messages[0]
    if "refusal" not in context and form.is_valid():
        with refusal_in(form, at_fields=True):
            day = form.cleaned_data["held_on"].isoformat()
            if request.POST.get("confirm") == day:
                correct_meeting_date(meeting=meeting, by=signed_in_user(request), **form.cleaned_data)
                messages.success(request, _("The date was corrected."))
                return redirect("admin:council_meeting_board", meeting.pk)
            lines = preview_meeting_date(meeting=meeting, by=request.user, **form.cleaned_data)
            context |= {"preview": lines, "previewed": day}
    return render(request, "admin/council/meeting_date.html", context, status=REFUSED if form.errors else 200)
