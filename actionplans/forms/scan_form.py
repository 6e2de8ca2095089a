"""A form with a scan that is still there after the form is refused."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.forms.desks.attachments import kept_files, kept_token
from council.services.paper_decisions import store_scan
from filing.models import StoredFile


class ScanForm(forms.Form):
    keeps_upload = True

    def add_scan_field(self, user: User, **options: Any) -> None:
        """``scan`` cleans to a StoredFile. The page must also render the hidden ``saved_scan``."""
        self.uploader = user
        self.fields["scan"] = forms.FileField(widget=forms.FileInput({"accept": ".pdf,.jpg,.jpeg,.png"}), **options)
        self.fields["saved_scan"] = forms.CharField(required=False, widget=forms.HiddenInput)
        for scan in kept_files([self.data.get(self.add_prefix("saved_scan"), "")], by=user):
            self.initial["scan"] = scan

    def clean_scan(self) -> StoredFile | None:
        if not self.cleaned_data["scan"]:
            return None
        try:
            scan = store_scan(self.cleaned_data["scan"], self.uploader)
        except ValidationError as refusal:
            raise ValidationError(refusal.messages) from refusal
        data: Any = self.data
        self.data = data = data.copy()
        data[self.add_prefix("saved_scan")] = kept_token(scan)
        self["scan"].help_text = _("“%(name)s” is attached. You need not choose it again.") % {"name": scan.name}
        return scan
