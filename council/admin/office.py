"""Admin for the office's public texts."""

from typing import Any

from django import forms
from django.contrib import admin
from django.http import HttpRequest
from django.utils import timezone

from core.forms.public import PUBLIC_TEXTS
from council.admin.base import CouncilAdmin
from council.domain.office_texts import given_text
from council.models import Cluster, SitePage
from filing.versions import VersionedModelForm
from persian.text import normalise


class SitePageForm(VersionedModelForm):
    """Begins with the text that the page shows today."""

    class Meta:
        model = SitePage
        fields = ["text", "text_en"]
        widgets = dict.fromkeys(fields, forms.Textarea({"class": "tall"}))

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.given: dict[str, str] = {}
        if self.instance.name:
            cluster = Cluster.objects.first()
            for field, language in (("text", "fa"), ("text_en", "en")):
                self.given[field] = normalise(given_text(self.instance.name, language, cluster))
                self.initial[field] = self.initial.get(field) or self.given[field]

    def clean(self) -> dict[str, Any]:
        """Store unchanged default texts as empty, so that they follow later changes of the default."""
        data = super().clean() or self.cleaned_data
        return data | {field: "" for field, text in self.given.items() if data.get(field) == text}


@admin.register(SitePage)
class SitePageAdmin(CouncilAdmin):
    """Four rows that come with the portal."""

    public_hint = PUBLIC_TEXTS
    form = SitePageForm
    list_display = ["name", "changed_at"]
    title_key = "pk"
    fields = ["text", "text_en"]
    search_fields = ["text", "text_en"]
    never = ("add", "delete")

    def save_model(self, request: HttpRequest, obj: Any, form: Any, change: bool) -> None:
        obj.changed_at = timezone.now()
        super().save_model(request, obj, form, change)
