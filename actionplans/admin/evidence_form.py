"""The admin form of evidence: its caption, and whether it is public and shown as a photo."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from actionplans.models.evidence import LOCKED
from actionplans.services.photos import make_thumbnail
from filing.models import StoredFile
from filing.public_images import JPEG, PNG
from filing.versions import VersionedModelForm


class EvidenceForm(VersionedModelForm):
    is_photo = forms.BooleanField(
        label=_("Show as a photo"),
        required=False,
        help_text=_("For a public PNG or JPEG. It appears on the plan and year pages once its report is verified."),
    )
    thumbnail: StoredFile | None = None

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        is_photo = bool(getattr(kwargs.get("instance"), "thumbnail_id", None))
        super().__init__(*args, **kwargs | {"initial": {"is_photo": is_photo}})
        if "caption" in self.fields:
            self.fields["caption"].help_text = _("The caption is public, unless it is the name of a private file.")
        # A form that was opened before the verification still sends a caption. Its changes are refused, not ignored.
        if "caption" in self.fields.keys() - self.data.keys() and self.instance.copies().locked().exists():
            self.fields["caption"].disabled = self.fields["is_public"].disabled = True
            self.fields["is_public"].help_text = LOCKED

    def clean_is_photo(self) -> bool:
        """Withdrawing evidence takes its photo with it, without a second untick."""
        evidence = self.instance
        is_public = self.cleaned_data.get("is_public")
        if not self.cleaned_data["is_photo"] or (evidence.thumbnail_id and not is_public):
            return False
        if not is_public:
            raise forms.ValidationError(_("Only public evidence can be shown as a photo."))
        if evidence.file.content_type not in {PNG, JPEG}:
            raise forms.ValidationError(_("Only a PNG or JPEG image can be shown as a photo."))
        self.thumbnail = evidence.thumbnail or make_thumbnail(evidence.file, by=evidence.added_by)
        return True
