"""Forms for posting a vacancy, applying and recording the outcome."""

import datetime as dt
import uuid
from typing import Any

from django import forms
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.forms.sign_in_fields import AddressField
from core.forms.layouts import English, Group, laid_out
from council.forms import WholeNumberField
from filing.file_types import ACCEPTED
from filing.models import StoredFile
from filing.versions import VersionedModelForm
from members.models import Capability, Firm
from persian.forms import JalaliDateField, NormalisedCharField
from trainings.models import Application, Vacancy
from trainings.models.vacancy import MOST_PLACES
from trainings.services.vacancies import check_last_day


class VacancyForm(VersionedModelForm):
    """One page, short enough for a telephone. ``posters``: pairs of key and name, where there are several."""

    poster = forms.ChoiceField(label=gettext_lazy("Offered by"))
    kind = forms.ChoiceField(label=gettext_lazy("Kind"), choices=Vacancy.Kind.choices, widget=forms.RadioSelect)
    last_day = JalaliDateField(
        label=gettext_lazy("application deadline"),
        help_text=gettext_lazy("Applications close after this date. You can extend it."),
    )
    places = WholeNumberField(label=gettext_lazy("number of positions"), min_value=1, max_value=MOST_PLACES)
    helper = laid_out(
        Group(
            "poster", "kind", "title", "capability", "city", "last_day", "places", "text",
            English("title_en", "text_en"),
            title=gettext_lazy("Job or internship"),
            hint=gettext_lazy("This is public and shows your name as the employer. Contact details are never shown."),
        ),
    )  # fmt: skip

    class Meta:
        model = Vacancy
        fields = ["kind", "title", "title_en", "capability", "city", "last_day", "places", "text", "text_en"]
        labels = {"capability": gettext_lazy("field of work")}
        help_texts = {
            "title": gettext_lazy("For example: web designer, network support intern."),
            "text": gettext_lazy("Describe the work, hours and pay. A few lines are enough."),
        }
        widgets = {
            "city": forms.TextInput({"autocomplete": "address-level2"}),
            "text": forms.Textarea({"rows": 5}),
            "title_en": forms.TextInput({"dir": "ltr", "lang": "en"}),
            "text_en": forms.Textarea({"rows": 4, "dir": "ltr", "lang": "en"}),
        }

    def __init__(self, *args: Any, posters: list[tuple[str, str]], firm: Firm | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        poster: Any = self.fields["poster"]
        poster.choices = posters
        if len(posters) < 2:
            del self.fields["poster"]
        capability: Any = self.fields["capability"]
        choices = grouped_capabilities(firm)
        if len(choices) > 1:  # otherwise the field keeps its empty queryset, and shows the hint
            capability.choices = choices
        capability.empty_hint = _("The secretariat must first add capabilities, under Settings › Categories.")

    def clean_last_day(self) -> dt.date:
        day = self.cleaned_data["last_day"]
        is_kept = self.instance.pk and day == self.instance.last_day
        return day if is_kept else check_last_day(day)


def grouped_capabilities(firm: Firm | None) -> list[Any]:
    """The choices of a select: what the firm itself does first, then everything by branch. Two queries at most."""
    rows = list(Capability.objects.all())
    groups = []
    if firm:
        own = set(firm.capabilities.values_list("pk", flat=True))
        groups.append((_("What your firm does"), [(row.pk, str(row)) for row in rows if row.pk in own]))
    for branch in rows:
        if branch.parent_id is None:
            parts = [(row.pk, str(row)) for row in rows if row.parent_id == branch.pk]
            groups.append((str(branch), [*parts, (branch.pk, str(branch))]))
    return [("", "—"), *(group for group in groups if group[1])]


class ApplyForm(forms.Form):
    """``key`` makes the form sent twice one application. ``draft``: the earlier attempt, whose file is retained."""

    use_required_attribute = False
    keeps_all = True

    full_name = NormalisedCharField(
        label=gettext_lazy("Full name"), max_length=120, widget=forms.TextInput({"autocomplete": "name"})
    )
    contact = AddressField(
        help_text=gettext_lazy("We will send a six-digit code here. Only the employer can see these contact details."),
        mail_help=gettext_lazy("We will send a six-digit code here. Only the employer can see these contact details."),
        widget=forms.TextInput(
            {"dir": "ltr", "autocomplete": "email", "autocapitalize": "none", "spellcheck": "false"}
        ),
    )
    text = NormalisedCharField(
        label=gettext_lazy("A few lines about you"),
        help_text=gettext_lazy("Your skills, what you have learnt and when you can start."),
        max_length=3000,
        widget=forms.Textarea({"rows": 6}),
    )
    upload = forms.FileField(
        label=gettext_lazy("your CV or a sample of your work"),
        required=False,
        widget=forms.FileInput({"accept": ACCEPTED}),
    )
    drops_file = forms.BooleanField(required=False)
    shows_courses = forms.BooleanField(
        label=gettext_lazy("Let the employer see which cluster courses I have completed"), required=False
    )
    key = forms.UUIDField(widget=forms.HiddenInput, required=False)

    def __init__(self, *args: Any, draft: Application | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.initial.setdefault("key", uuid.uuid4())
        self.draft = draft
        if draft and draft.file:
            text = _("Attached: %(name)s. It will be sent unless you choose another file.")
            self.fields["upload"].help_text = text % {"name": format_html("<bdi>{}</bdi>", draft.file.name)}
            self.fields["drops_file"].label = _("Remove the attached file")
        else:
            del self.fields["drops_file"]

    @property
    def retained_file(self) -> StoredFile | None:
        return self.draft.file if self.draft and not self.cleaned_data.get("drops_file") else None

    def clean_key(self) -> uuid.UUID:
        return self.cleaned_data["key"] or uuid.uuid4()


class ReplyForm(forms.Form):
    use_required_attribute = False

    text = NormalisedCharField(
        label=gettext_lazy("Your reply"),
        help_text=gettext_lazy("The applicant will receive this by email or SMS, with your name and contact details."),
        max_length=1000,
        widget=forms.Textarea({"rows": 3}),
    )


class OutcomeForm(forms.Form):
    """``graduates``: pairs of an application's key and its words, of those whose courses the portal knows."""

    taken_on = WholeNumberField(
        label=gettext_lazy("How many people did you hire?"),
        help_text=gettext_lazy("Enter 0 if you did not hire anyone."),
        min_value=0,
        max_value=MOST_PLACES,
    )
    people = forms.MultipleChoiceField(
        label=gettext_lazy("Did you hire any of these people?"),
        help_text=gettext_lazy("These people applied here and completed a cluster course."),
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )
    from_course = WholeNumberField(
        label=gettext_lazy("How many of them had taken a cluster course?"),
        help_text=gettext_lazy("As far as you know, including anyone ticked above. No names are published."),
        required=False,
        min_value=0,
        max_value=MOST_PLACES,
    )
    closed_on = JalaliDateField(
        label=gettext_lazy("When was it filled or closed?"),
        help_text=gettext_lazy("The hires count in the year of this date."),
        required=False,
    )

    def __init__(self, *args: Any, graduates: list[tuple[str, str]], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        people: Any = self.fields["people"]
        people.choices = graduates
        if not graduates:
            del self.fields["people"]

    def clean(self) -> dict[str, Any]:
        """Count at least the ticked people, even if the typed number is lower or empty."""
        data = super().clean() or self.cleaned_data
        data["people"] = set(data.get("people", ()))
        data["from_course"] = max(data.get("from_course") or 0, len(data["people"]))
        return data
