"""Tender forms, typed or prefilled from the notice."""

from typing import Any

from django import forms
from django.forms.utils import ErrorDict
from django.http import QueryDict
from django.utils.html import format_html
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from core.forms.layouts import Drawn, Folded, Group, laid_out
from council.models import Institution
from filing.form_merge import MergingForm
from filing.versions import RowVersionField
from market.domain.purchases.notice import capabilities_in, read_notice
from market.domain.purchases.notice_deadline import LAST_MINUTE
from market.models import Need
from market.services.purchases import CORRECTABLE
from market.views.cases.forms import CaseForm
from market.views.needs.mine.forms import DeadlineForm
from members.models import Capability
from persian.forms import NormalisedCharField
from post.outcome import if_sent_lazy

LONGEST_NOTICE = 20_000


class PurchaseForm(DeadlineForm, forms.ModelForm):
    """``filled()`` prefills empty fields from the notice."""

    use_required_attribute = False

    notice = NormalisedCharField(
        label=_("Text of the notice, as it appears in Setad, a newspaper or a message"),
        help_text=_("Paste the full text. The number, subject, buyer, location and deadline are read from it."),
        max_length=LONGEST_NOTICE,
        required=False,
        widget=forms.Textarea({"rows": 6}),
    )
    helper = laid_out(
        Group("setad_number", "title", "buyer_name", "city", "deadline", title=_("Purchase")),
        Drawn("capabilities", template="portal/branches.html"),
        Folded("text", "notice_url", "title_en", "institution", title=_("More")),
    )

    class Meta:
        model = Need
        fields = [
            *("setad_number", "title", "buyer_name", "city", "deadline", "capabilities", "text", "notice_url"),
            *("title_en", "institution"),
        ]
        widgets = {
            "setad_number": forms.TextInput({"dir": "ltr", "inputmode": "numeric", "autocomplete": "off"}),
            "title_en": forms.TextInput({"dir": "ltr", "lang": "en"}),
            "text": forms.Textarea({"rows": 4}),
            "capabilities": forms.CheckboxSelectMultiple,
        }
        labels = {
            "title": _("What is being bought"),
            "capabilities": _("Who can supply it"),
            "city": _("delivery city"),
            "text": _("further details"),
            "institution": _("announced by"),
        }
        help_texts = {
            "buyer_name": _("As shown in the notice."),
            "capabilities": if_sent_lazy(_("Firms with any of these capabilities will be notified.")),
            "notice_url": _("A link to the notice. If left empty, messages link to Setad itself."),
        }

    def __init__(self, *args: Any, institutions: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        fields: dict[str, Any] = self.fields
        fields["institution"].queryset = institutions
        fields["institution"].empty_hint = _("There is no institution yet. Add one first.")
        fields["capabilities"].queryset = Capability.objects.all()
        self.fields["deadline"].label = pgettext_lazy("market purchases", "bid deadline")
        self.fields["deadline"].help_text = _("Tehran time.")
        self.fields["setad_number"].required = True
        self.fields["buyer_name"].required = True
        self.fields["text"].required = False

    def hold_back(self) -> None:
        """Show the values without validation errors, since the form is not submitted yet."""
        self._errors = ErrorDict()
        self.cleaned_data = {}

    def mark_unread(self) -> list[forms.BoundField]:
        """The fields that the notice left empty, each with a note beside it."""
        empty = [name for name in ("setad_number", "title", "buyer_name", "city") if not self[name].value()]
        empty += [] if all(self["deadline"].value()) else ["deadline"]
        empty += [] if self["capabilities"].value() else ["capabilities"]
        note = format_html('<b class="unread">{}</b>', _("Not clear from the notice. Please fill this in."))
        for name in empty:
            self[name].help_text = note
        return [self[name] for name in empty]


class TenderCorrectionForm(MergingForm, PurchaseForm):
    """The tender as it is now. It validates on a blank instance, and ``correct_tender`` applies the difference."""

    version_field = "seen"
    seen = RowVersionField()
    helper = laid_out(
        Group("setad_number", "title", "buyer_name", "city", "deadline", title=_("Purchase")),
        Drawn("capabilities", template="portal/branches.html"),
        Folded("text", "notice_url", "title_en", title=_("More")),
    )

    def __init__(self, data: QueryDict | None, *, need: Need) -> None:
        initial = {name: getattr(need, name) for name in (*CORRECTABLE, "deadline")}
        initial |= {"capabilities": [row.pk for row in need.capabilities.all()], "seen": need.row_version}
        initial |= {"buyer_name": need.buyer, "text": "" if need.text == need.title else need.text}
        super().__init__(data, initial=initial, institutions=Institution.objects.none())
        del self.fields["institution"], self.fields["notice"]
        self.fields["deadline"].help_text = _("Tehran time. The deadline can be moved earlier or later.")
        self.current_deadline = need.deadline

    def clean_deadline(self) -> Any:
        """It may be in the past. The form shows no seconds, so the same minute is no change."""
        deadline = self.cleaned_data["deadline"]
        current = self.current_deadline
        return current if deadline == current.replace(second=0, microsecond=0) else deadline

    def facts(self) -> dict[str, Any]:
        """A missing version counts as an outdated one."""
        seen = self.cleaned_data["seen"]
        return self.cleaned_data | {"seen": -1 if seen is None else seen}

    def accept_version(self, need: Need) -> None:
        """After the warning, saving again overwrites the other change knowingly."""
        data: Any = self.data
        data = data.copy()
        data["seen"] = str(need.row_version)
        self.data = data


def filled(data: QueryDict) -> QueryDict:
    """The POST data with empty fields filled from the notice."""
    data = data.copy()
    notice = data.get("notice", "")[:LONGEST_NOTICE]
    found = read_notice(notice)
    for name, value in found.items():
        if not data.get(name, "").strip():
            data[name] = value
    if data.get("deadline_0", "").strip() and not data.get("deadline_1", "").strip():
        data["deadline_1"] = found.get("deadline_1", LAST_MINUTE)  # a day alone, unless its time is unclear
    if not data.getlist("capabilities"):
        buyer = data.get("buyer_name", "").strip()
        rest = notice.replace(buyer, " ") if buyer else notice  # the buyer's name must not match a capability
        able = capabilities_in(" ".join([data.get("title", ""), data.get("text", "")])) or capabilities_in(rest)
        data.setlist("capabilities", [str(row.pk) for row in able])
    return data


class WonForm(CaseForm):
    """The winner and amount. Other fields are prefilled and collapsed."""

    fieldsets = []
    helper = laid_out(
        Group("winner", "amount", "decided_on", "reasons", title=_("Who won?")),
        Folded(
            *("claimed_supply", "text", "upload", "buyer_name", "need_number", "category", "institution"),
            title=_("Purchase details"),
        ),
    )
