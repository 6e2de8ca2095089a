"""A firm's pages for removing a colleague and for choosing who receives which messages."""

from functools import partial
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.current_user import signed_in_user
from accounts.views.guards.closed_forms import closed_form
from core.admin.confirmation import PORTAL_PAGE, confirm_step
from core.admin.pages import read_or_write
from core.forms.reasons import reason_form
from members.domain.topics import OPTIONAL_TOPICS
from members.models import Firm, Representative
from members.services.colleagues import choose_recipients, remove_representative
from members.views.desk.views import own_firm, posted

ReasonForm = reason_form(
    gettext_lazy("Reason"),
    name="reason",
    help_text=gettext_lazy("This person and all the firm’s representatives will see it."),
    max_length=500,
)


class RecipientsForm(forms.Form):
    """One group of checkboxes for each topic.

    ``shown`` lists the people on the page, so that a colleague who joined meanwhile is not taken as unticked.
    """

    shown = forms.CharField(widget=forms.HiddenInput, required=False)

    def __init__(self, data: Any = None, *, people: list[Representative], **kwargs: Any) -> None:
        super().__init__(None if data is None else self.brought_up_to_date(data, people), **kwargs)
        self.people = people
        self.initial["shown"] = " ".join(str(row.pk) for row in people)
        for topic in OPTIONAL_TOPICS:
            self.fields[topic.value] = forms.MultipleChoiceField(
                label=topic.label,
                choices=[(str(row.pk), str(row.user)) for row in people],
                initial=[str(row.pk) for row in people if topic not in row.muted_topics],
                widget=forms.CheckboxSelectMultiple,
                error_messages={"required": _("Choose at least one person.")},
            )

    @staticmethod
    def brought_up_to_date(data: Any, people: list[Representative]) -> Any:
        shown = data.get("shown", "").split()
        fresh = data.copy()
        for topic in OPTIONAL_TOPICS:
            ticked = data.getlist(topic)
            kept = [row for row in people if str(row.pk) not in shown and topic not in row.muted_topics]
            fresh.setlist(topic.value, [str(row.pk) for row in people if str(row.pk) in ticked or row in kept])
        fresh["shown"] = " ".join(str(row.pk) for row in people)
        return fresh

    def muted(self) -> dict[int, list[str]]:
        return {
            row.pk: [topic.value for topic in OPTIONAL_TOPICS if str(row.pk) not in self.cleaned_data[topic]]
            for row in self.people
        }


@read_or_write
@own_firm
def desk_people_remove(request: HttpRequest, firm: Firm, pk: int) -> HttpResponse:
    row = get_object_or_404(firm.representatives.exclude(user=signed_in_user(request)).select_related("user"), pk=pk)
    form = ReasonForm(posted(request))
    back = reverse("members:desk_people", args=[firm.tracking_code])
    if not row.is_current:
        return closed_form(request, _("This person no longer represents the firm."), back=back, form=form)
    remove = partial(remove_representative, representative=row, by=signed_in_user(request))
    return confirm_step(
        request,
        template=PORTAL_PAGE,
        title=_("Remove from the firm"),
        subject=firm,
        consequences=[loss_of_access(row)],
        form_class=ReasonForm,
        perform=lambda reason: remove(reason=reason).report(request),
        done=_("%(name)s no longer represents %(firm)s") % {"name": row.user, "firm": firm},
        back=back,
    )


def loss_of_access(row: Representative) -> str:
    text = _(
        "<bdi>%(name)s</bdi> will lose access to the firm immediately. Links they received and invitations they sent "
        "will stop working. Only the secretariat can undo this."
    )
    return format_html(text % {"name": "{}"}, row.user)


@read_or_write
@own_firm
def desk_notifications(request: HttpRequest, firm: Firm) -> HttpResponse:
    people = list(firm.representatives.current().filter(user__is_active=True).select_related("user"))
    note = _(
        "Anyone who has worked on something, such as a bid, always gets updates about it. Everyone gets messages about "
        "membership and colleagues. New colleagues get all messages."
    )
    return confirm_step(
        request,
        template=PORTAL_PAGE,
        title=_("Who gets which messages"),
        subject=firm,
        consequences=[note],
        form_class=partial(RecipientsForm, people=people),
        button=_("Save"),
        save=lambda form: choose_recipients(firm=firm, muted=form.muted(), by=signed_in_user(request)),
        done=_("Saved."),
        success_url=request.path,
        back=reverse("members:account_profile", args=[firm.tracking_code]),
    )
