"""Editing a proposal by correspondence before it is sent."""

from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction
from django.http import HttpRequest
from django.utils.translation import gettext as _

from core.admin.autocomplete import NewestOrFound
from core.forms.errors import refusal_in
from council import services
from council.forms import MeetingPartForm, adopted_label, newest_adopted
from council.models import AgendaItem, Decision
from persian.forms import JalaliDateField

TITLES = ("title", "title_en")


class WordingForm(MeetingPartForm):
    """The proposal and the title of its agenda item."""

    title = AgendaItem._meta.get_field("title").formfield()
    title_en = AgendaItem._meta.get_field("title_en").formfield()
    field_order = TITLES

    class Meta:
        model = Decision
        fields = ["text", "text_en", "supersedes", "confidential_until"]
        field_classes = {"confidential_until": JalaliDateField}
        widgets = {"text": forms.Textarea({"rows": 4}), "text_en": forms.Textarea({"rows": 4, "dir": "ltr"})}

    def __init__(self, request: HttpRequest, decision: Decision, data: Any = None) -> None:
        titles = {name: getattr(decision.agenda_item, name) for name in TITLES}
        super().__init__(data, instance=decision, initial=titles)
        older: Any = self.fields["supersedes"]
        older.widget = NewestOrFound(Decision.supersedes.field, request)
        older.widget.attrs["data-width"] = "100%"
        older.queryset = newest_adopted(Decision.objects.all())
        older.label_from_instance = adopted_label

    @property
    def meeting_key(self) -> Any:
        return self.instance.agenda_item.meeting_id


@transaction.atomic
def save_wording(request: HttpRequest, decision: Decision) -> WordingForm:
    """Save under the meeting's lock, unless the returned form has errors."""
    if not request.user.has_perm("council.change_decision"):
        raise PermissionDenied
    _meeting, decision = services.lock(decision, while_asked=True)
    form = WordingForm(request, decision, request.POST)
    with refusal_in(form):
        if not decision.is_open:
            raise ValidationError(_("Nothing was saved. This record has since been closed and is read-only."))
        if form.is_valid():
            form.save()
            for name in TITLES:
                setattr(decision.agenda_item, name, form.cleaned_data[name])
            decision.agenda_item.save(update_fields=TITLES)
    return form
