"""A row's pictures in its admin form: the preview, the upload and “Remove”."""

from typing import Any

from django import forms
from django.urls import reverse
from django.utils.html import format_html

from filing.models import StoredFile
from filing.public_images import store_image


class PictureForm(forms.ModelForm):
    """For each of ``pictures``, declare ``<name>_upload`` and ``remove_<name>``. Fieldsets list only the first."""

    pictures: dict[str, int] = {}  # the model's file fields, each with its longest side in pixels
    user: Any

    class Media:
        js = ["js/picture-preview.js"]

    @property
    def field_templates(self) -> dict[str, str]:
        return {f"{name}_upload": "admin/includes/picture_field.html" for name in self.pictures}

    @property
    def picture_view(self) -> str:
        return "filing:image"

    def stored_pictures(self) -> list[dict[str, Any]]:
        return [
            {"upload": f"{name}_upload", "url": reverse(self.picture_view, args=[pk]), "remove": self[f"remove_{name}"]}
            for name in self.pictures
            if (pk := getattr(self.instance, f"{name}_id"))
        ]

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        is_sample = getattr(self.instance, "is_sample", False)
        for name, pixels in self.pictures.items():
            field = f"{name}_upload"
            if upload := cleaned.get(field):
                try:
                    cleaned[field] = store_image(upload, by=self.user, longest_side=pixels, is_sample=is_sample)
                except forms.ValidationError as refusal:
                    self.add_error(field, refusal)
        return cleaned

    def save(self, commit: bool = True) -> Any:
        for name in self.pictures:
            if (stored := self.cleaned_data[f"{name}_upload"]) or self.cleaned_data[f"remove_{name}"]:
                setattr(self.instance, name, stored)
        return super().save(commit)


def thumbnail(picture: StoredFile) -> str:
    """A public picture on a record page."""
    return format_html('<img src="{}" alt="{}" height="64">', reverse("filing:image", args=[picture.pk]), picture)
