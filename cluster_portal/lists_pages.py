"""The admin pages of the editable lists: types of courses and institutions, and sales bands."""

from dataclasses import replace
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.urls import URLPattern, path
from django.utils import translation
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.models import User
from cluster_portal.setting_page import setting_page
from core.admin.pages import for_who_may
from core.choice_lists import KEY_LENGTH, ChoiceList, Entry
from council.models import Institution
from council.services.lists import save_list
from members.domain.surveys import sales_bands
from members.models import FirmReturn
from persian.amounts import read_whole
from persian.numbers import number
from persian.text import normalise
from persian.transliteration import latin_slug
from trainings.models import Course

NAME_LENGTH = 60
NEW = "new"


class KindsForm(forms.Form):
    """A row for each entry, and an empty one to add another. An entry added since the page was opened is left alone."""

    template = "admin/lists/kinds.html"
    hides_optional = True

    def __init__(self, data: Any, choice_list: ChoiceList) -> None:
        super().__init__(data)
        self.choice_list = choice_list
        self.all_entries = choice_list.entries()
        listed = [entry for entry in self.all_entries if entry.is_listed]
        self.shown = [entry for entry in listed if data is None or f"row-{entry.key}-name" in data]
        for entry in self.shown:
            self.add_row(f"row-{entry.key}", *self.names_of(entry), is_required=True)
            self.fields[f"row-{entry.key}-is_offered"] = forms.BooleanField(
                label=_("In use"), required=False, initial=entry.is_offered
            )
        self.add_row(NEW, "", "", is_required=False)

    def add_row(self, prefix: str, name: str, name_en: str, *, is_required: bool) -> None:
        self.fields[f"{prefix}-name"] = forms.CharField(
            label=_("Name") if is_required else _("New type"),
            max_length=NAME_LENGTH,
            initial=name,
            required=is_required,
            widget=forms.TextInput({"dir": "auto"}),
        )
        self.fields[f"{prefix}-name_en"] = forms.CharField(
            label=capfirst(_("name in English")),
            max_length=NAME_LENGTH,
            initial=name_en,
            required=False,
            widget=forms.TextInput({"dir": "ltr"}),
        )

    def names_of(self, entry: Entry) -> tuple[str, str]:
        if entry.name:
            return entry.name, entry.name_en
        with translation.override("fa"):
            name = self.choice_list.label(entry)
        with translation.override("en"):
            return name, self.choice_list.label(entry)

    def rows(self) -> list[list[forms.BoundField]]:
        prefixes = [*(f"row-{entry.key}-" for entry in self.shown), f"{NEW}-"]
        return [[field for field in self if field.name.rpartition("-")[0] + "-" == prefix] for prefix in prefixes]

    def typed_names(self, prefix: str) -> tuple[str, str]:
        name, name_en = (
            normalise(self.cleaned_data[f"{prefix}-{part}"], one_line=True) for part in ("name", "name_en")
        )
        return name, name_en

    def edited(self, entry: Entry) -> Entry:
        """A built-in entry whose names were not changed keeps following the translations."""
        names = self.typed_names(f"row-{entry.key}")
        built_in = tuple(normalise(name, one_line=True) for name in self.names_of(Entry(entry.key)))
        name, name_en = ("", "") if entry.key in self.choice_list.built_in and names == built_in else names
        return replace(entry, name=name, name_en=name_en, is_offered=self.cleaned_data[f"row-{entry.key}-is_offered"])

    def clean(self) -> None:
        if not self.errors and self.cleaned_data[f"{NEW}-name_en"] and not self.typed_names(NEW)[0]:
            self.add_error(f"{NEW}-name", _("Enter the Persian name too."))

    def save(self, by: User) -> None:
        entries = [self.edited(entry) if entry in self.shown else entry for entry in self.all_entries]
        name, name_en = self.typed_names(NEW)
        if name:
            entries.append(Entry(self.new_key(name_en or name), name, name_en))
        save_list(choice_list=self.choice_list, entries=entries, by=by)

    def new_key(self, name: str) -> str:
        """It is published in the open data, so it is made from the name."""
        taken = {entry.key for entry in self.all_entries}
        stem = latin_slug(name).replace("-", "_")[: KEY_LENGTH - 5]
        numbered = (f"{stem or 'type'}_{count}" for count in range(1, len(taken) + 2))
        return stem if stem and stem not in taken else next(key for key in numbered if key not in taken)


class SalesBandsForm(forms.Form):
    template = "admin/lists/sales_bands.html"
    limits = forms.CharField(
        label=gettext_lazy("Limits between the bands, in rials"),
        help_text=gettext_lazy("Enter one amount per line. Earlier responses keep the band that was chosen."),
        widget=forms.Textarea({"rows": 6, "dir": "ltr"}),
        max_length=500,
    )

    def __init__(self, data: Any, choice_list: ChoiceList) -> None:
        limits = sales_bands.current_limits(choice_list)
        super().__init__(data, initial={"limits": "\n".join(number(limit) for limit in limits)})
        self.choice_list = choice_list

    def clean_limits(self) -> list[Entry]:
        lines = [line for line in self.cleaned_data["limits"].splitlines() if line.strip()]
        return sales_bands.entries_for(read_whole(line) or 0 for line in lines)

    def save(self, by: User) -> None:
        save_list(choice_list=self.choice_list, entries=self.cleaned_data["limits"], by=by, is_whole=True)


PAGES: dict[str, tuple[Any, ChoiceList, type[KindsForm | SalesBandsForm]]] = {
    "course_kinds": (gettext_lazy("Course types"), Course.KINDS, KindsForm),
    "institution_kinds": (gettext_lazy("Institution types"), Institution.KINDS, KindsForm),
    "sales_bands": (gettext_lazy("Sales bands"), FirmReturn.SALES_BANDS, SalesBandsForm),
}


@for_who_may("council.change_cluster")
def edit_list(request: HttpRequest, name: str) -> HttpResponse:
    title, choice_list, form_class = PAGES[name]
    return setting_page(
        request,
        title=title,
        form_class=lambda data=None, **_files: form_class(data, choice_list),
        save=lambda form: form.save(request.user),
        done=_("Saved."),
        success_url=request.path,
        template=form_class.template,
    )


def list_urls(site: Any) -> list[URLPattern]:
    view = site.admin_view(edit_list)
    return [path(f"lists/{name.replace('_', '-')}/", view, {"name": name}, name=name) for name in PAGES]
