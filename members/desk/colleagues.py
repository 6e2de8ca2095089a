"""A firm's pages for removing a colleague and for choosing who receives which messages."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.closed_forms import closed_form
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in
from members.desk.views import own_firm, posted, show
from members.models import Firm, Representative
from members.services.colleagues import choose_recipients, remove_representative
from members.topics import OPTIONAL_TOPICS
from persian.forms import NormalisedCharField


class ReasonForm(forms.Form):
    reason = NormalisedCharField(
        label=gettext_lazy("Reason"),
        help_text=gettext_lazy("This person and all the firm’s representatives will see it."),
        max_length=500,
        widget=forms.Textarea({"rows": 3}),
    )


class RecipientsForm(forms.Form):
    """One group of checkboxes for each topic.

    ``shown`` lists the people on the page, so that a colleague who joined meanwhile is not taken as unticked.
    """

    shown = forms.CharField(widget=forms.HiddenInput, required=False)

    def __init__(self, data: Any, *, people: list[Representative]) -> None:
        super().__init__(None if data is None else self.brought_up_to_date(data, people))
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
        shown, fresh = data.get("shown", "").split(), data.copy()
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
def desk_people_remove(request: Any, firm: Firm, pk: int) -> HttpResponse:
    row = get_object_or_404(firm.representatives.exclude(user=request.user).select_related("user"), pk=pk)
    form, back = ReasonForm(posted(request)), reverse("members:desk_people", args=[firm.tracking_code])
    if not row.is_current:
        return closed_form(request, _("This person no longer represents the firm."), back=back, form=form)
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            outcome = remove_representative(representative=row, by=request.user, **form.cleaned_data)
            messages.success(request, _("%(name)s no longer represents %(firm)s") % {"name": row.user, "firm": firm})
            outcome.report(request)
            return redirect(back)
    return page(request, firm, "remove", form, row=row)


@read_or_write
@own_firm
def desk_notifications(request: Any, firm: Firm) -> HttpResponse:
    people = list(firm.representatives.current().filter(user__is_active=True).select_related("user"))
    form = RecipientsForm(posted(request), people=people)
    if form.is_valid():
        choose_recipients(firm=firm, muted=form.muted(), by=request.user)
        messages.success(request, _("Saved."))
        return redirect(request.path)
    return page(request, firm, "notifications", form)


def page(request: HttpRequest, firm: Firm, name: str, form: forms.Form, **context: Any) -> HttpResponse:
    response: HttpResponse = show(request, firm, name, status=REFUSED if form.errors else 200, form=form, **context)
    return response
