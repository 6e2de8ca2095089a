"""What every decision from paper minutes asks: their date, number and scan."""

from django import forms

from accounts.models import User
from actionplans.forms.scan_form import ScanForm
from core.forms.reasons import reason_field
from core.governance import gettext as _
from council.services.paper_decisions import Paper
from persian.forms import JalaliDateField, NormalisedCharField


class PaperDecisionForm(ScanForm):
    def add_paper_fields(self, user: User) -> None:
        self.fields["decided_on"] = JalaliDateField(label=_("Date of the decision"))
        self.fields["number"] = NormalisedCharField(label=_("Number of the paper minutes"), max_length=40)
        hint = _("A PDF or a photo. Council members can always open it.")
        self.add_scan_field(user, label=_("Scan of the minutes"), help_text=hint)
        self.fields["is_public"] = forms.BooleanField(label=_("Show the scan to the public"), required=False)

    def add_amendment_fields(self, user: User) -> None:
        self.add_paper_fields(user)
        self.fields["paper_reason"] = reason_field(
            _("Reason given in the minutes (public)"),
            help_text=_("Leave blank if they give none."),
            max_length=2000,
            required=False,
        )

    @property
    def paper(self) -> Paper:
        return Paper(*(self.cleaned_data[name] for name in ("decided_on", "number", "scan", "is_public")))
