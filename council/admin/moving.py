"""The page on which one unfinished agenda item is moved to another meeting."""

from functools import partial
from typing import Any

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.current_user import signed_in_user
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from core.refusals import BlockedError
from council import services
from council.admin.pages import board_url
from council.domain.proposal_links import item_url
from council.models import AgendaItem, Meeting
from council.registries import subjects
from council.services import moving
from council.templatetags.council import meeting_name
from persian.forms import JalaliDateField
from persian.jalali import format_day


class MoveForm(forms.Form):
    """A meeting whose minutes are open, or the day of a new one."""

    hides_optional = True

    meeting = forms.ModelChoiceField(
        Meeting.objects.none(), label=gettext_lazy("meeting"), required=False, empty_label=gettext_lazy("A new meeting")
    )
    held_on = JalaliDateField(label=gettext_lazy("Date of the new meeting"), required=False)

    def __init__(self, item: AgendaItem, *args: Any, may_add_meeting: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        meetings = Meeting.objects.filter(state__in=Meeting.OPEN, source=None).exclude(pk=item.meeting_id)
        field: Any = self.fields["meeting"]
        field.queryset = meetings.select_related("year").order_by("held_on", "pk")
        field.label_from_instance = lambda one: f"{one} · {format_day(one.held_on)} · {one.get_state_display()}"
        if not may_add_meeting:
            field.required = True
            field.empty_label = gettext_lazy("Choose a meeting")
            del self.fields["held_on"]

    def clean(self) -> dict[str, Any]:
        cleaned = self.cleaned_data
        if not self.errors and bool(cleaned.get("meeting")) == bool(cleaned.get("held_on")):
            self.add_error("meeting", _("Either choose a meeting or enter the date of a new one."))
        return cleaned


@for_who_may("council.add_agendaitem")
def item_move(request: HttpRequest, object_id: int) -> HttpResponse:
    """Shows what goes along. For an item that cannot be moved it says where to continue."""
    items = AgendaItem.objects.with_confidentiality().select_related("meeting__year")
    item = get_object_or_404(items, pk=object_id)
    left_behind = list(moving.left_behind().filter(agenda_item=item).order_by("pk"))
    can_move = bool(left_behind) or AgendaItem.objects.unfinished().filter(pk=item.pk).exists()
    copy = moving.open_copy_of(left_behind[0]) if left_behind else None
    proposals = left_behind or item.decisions.movable().order_by("pk")

    def check() -> None:
        if can_move:
            return
        if moved := item.continuation:
            text = " ".join([_("Moved to:"), meeting_name(moved.meeting)])
            raise BlockedError(text, url=item_url(moved), code="moved")
        raise forms.ValidationError(_("This agenda item has already been moved or dealt with."))

    return confirm_step(
        request,
        model=AgendaItem,
        title=_("Move to another meeting"),
        subject=item.shown_title,
        check=check,
        form_class=partial(MoveForm, item, may_add_meeting=request.user.has_perm("council.add_meeting")),
        initial={"meeting": copy.agenda_item.meeting_id if copy else None},
        button=_("Move item"),
        save=partial(move, request, item, is_repair=bool(left_behind)),
        back=board_url(item.meeting),
        details="admin/council/move.html",
        context={
            "help_page": "calling",
            "item": item,
            "is_repair": bool(left_behind),
            "proposals": [(one.open_to(request.user), subjects.display(subjects.snapshot(one))) for one in proposals],
            "files": item.files.select_related("file"),
        },
    )


def move(request: HttpRequest, item: AgendaItem, form: MoveForm, *, is_repair: bool) -> HttpResponse:
    """A new meeting is made only if the move succeeds."""
    with transaction.atomic():
        meeting = form.cleaned_data["meeting"]
        if meeting is None:
            services.hold_meeting(item.meeting)  # before the year, as in a second call
            meeting = services.add_meeting(held_on=form.cleaned_data["held_on"])
        service = moving.move_left_behind if is_repair else moving.move_to_meeting
        service(item=item, meeting=meeting, by=signed_in_user(request))
    messages.success(request, _("“%(item)s” is now on the agenda of this meeting.") % {"item": item})
    if meeting.state == Meeting.State.CALLED:
        messages.warning(request, _("The agenda has changed since the invitation was sent. Resend the invitation."))
    return redirect(board_url(meeting) + "#agenda")
