"""What filers send. Every box keeps what was typed; a file that was good is kept while the rest is mended."""

import datetime as dt

from django import forms
from django.contrib.admin.utils import flatten
from django.core.exceptions import ValidationError
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from core.forms.layouts import Group, laid_out
from council.models import Institution
from filing.file_types import ACCEPTED
from filing.form_merge import MergingForm
from filing.models import StoredFile
from filing.uploads import store_file
from filing.versions import RowVersionField
from market.models import CaseReason, ProcurementCase
from market.models.case import LARGEST
from members.models import Capability
from members.views.desk.forms import CodeField
from persian.forms import JalaliDateField, NormalisedCharField, RialField
from persian.jalali import today
from persian.widgets import RialInput

Winner, Supply = ProcurementCase.Winner, ProcurementCase.Supply
CHOOSE = [("", gettext_lazy("Choose"))]
KEPT_FOR = dt.timedelta(days=1)  # for its form: a paper of a firm that one has left cannot be taken along
NOT_FACTS = ("institution", "reasons", "upload", "key", "kept", "seen")
KEPT = ("buyer_name", "need_number", "decided_on", "amount", "winner", "claimed_supply", "text", "firm_agrees")


class CaseForm(forms.Form):
    """One purchase as its filer tells it. ``institutions``: those that the person may choose as the filer."""

    hides_optional = ("reasons",)

    institution = forms.ModelChoiceField(
        Institution.objects.none(), label=gettext_lazy("On behalf of"), empty_label=None, to_field_name="key"
    )
    buyer_name = NormalisedCharField(
        label=gettext_lazy("Buyer"),
        max_length=160,
        help_text=gettext_lazy(
            "The department or company that made the purchase. Its name stays private unless staff make it public."
        ),
    )
    need_number = CodeField(
        label=gettext_lazy("Setad request number"), max_length=40, required=False,
        help_text=gettext_lazy(
            "The request or tender number. It helps staff spot duplicate reports of the same purchase."),
    )  # fmt: skip
    category = forms.ChoiceField(label=gettext_lazy("What was bought"))
    decided_on = JalaliDateField(label=gettext_lazy("Decision date"))
    amount = RialField(
        label=gettext_lazy("Amount in rials"), max_value=LARGEST, widget=RialInput({"data-rials": "", "size": 24}),
        help_text=gettext_lazy("In whole rials, for example 1,500,000,000."),
    )  # fmt: skip
    winner = forms.ChoiceField(label=gettext_lazy("Where the winner was from"), choices=[*CHOOSE, *Winner.choices])
    claimed_supply = forms.ChoiceField(
        label=gettext_lazy("Could firms in the cluster have supplied it?"),
        choices=Supply.choices,
        initial=Supply.UNKNOWN,
    )
    reasons = forms.ModelMultipleChoiceField(
        CaseReason.objects.none(), to_field_name="key", required=False, widget=forms.CheckboxSelectMultiple,
        label=gettext_lazy("Why no firm in the province won"), help_text=gettext_lazy("Select all that apply."),
    )  # fmt: skip
    text = NormalisedCharField(
        label=gettext_lazy("What happened"), max_length=3000, required=False, widget=forms.Textarea({"rows": 5})
    )
    keeps_upload = True
    upload = forms.FileField(
        label=gettext_lazy("Supporting document"), required=False,
        widget=forms.FileInput({"accept": ACCEPTED}),
        help_text=gettext_lazy(
            "For example, the tender notice or the result. Only staff and your colleagues can see it."),
    )  # fmt: skip
    firm_agrees = forms.BooleanField(
        label=gettext_lazy("Our firm may be named if staff make this case public."), required=False
    )
    key = forms.CharField(max_length=64, required=False, widget=forms.HiddenInput)
    kept = forms.UUIDField(required=False, widget=forms.HiddenInput)
    fieldsets = [
        (
            gettext_lazy("Purchase"),
            {"fields": ["institution", "buyer_name", "need_number", "category", ("decided_on", "amount")]},
        ),
        (pgettext_lazy("market", "Outcome"), {"fields": ["winner", "claimed_supply", "reasons", "text"]}),
        (gettext_lazy("Evidence"), {"fields": ["upload", "firm_agrees"]}),
    ]
    helper = laid_out(*(Group(*flatten(options["fields"]), title=title) for title, options in fieldsets))

    class Media:
        js = [forms.Script("js/rials.js", defer=True)]

    def __init__(self, *args, by, institutions=(), is_firm=False, **kwargs):
        super().__init__(*args, **kwargs)
        self.by, self.file = by, None
        keys = [row.pk for row in institutions]
        if keys:
            self.fields["institution"].queryset = Institution.objects.filter(pk__in=keys)
        if len(keys) < 2:
            del self.fields["institution"]
        if not is_firm:
            del self.fields["firm_agrees"]
        category, options = self.fields["category"], branches()
        category.choices = [*CHOOSE, *options]
        if not options:
            category.help_text = _("The secretariat must first add capabilities, under Settings › Categories.")
        self.fields["reasons"].queryset = CaseReason.objects.filter(is_in_use=True)

    def clean_need_number(self):
        return self.cleaned_data["need_number"] or None

    def clean_category(self):
        return Capability.objects.get(key=self.cleaned_data["category"])

    def clean_decided_on(self):
        day = self.cleaned_data["decided_on"]
        if day > today():
            raise ValidationError(_("The decision date cannot be in the future. Enter the date the decision was made."))
        return day

    def clean(self):
        """The file is kept first, so that it survives whatever else is wrong."""
        data = super().clean()
        self.keep_file(data)
        if not data.get("reasons") and data.get("winner") not in ("", None, Winner.LOCAL):
            self.add_error("reasons", _("Choose at least one reason."))
        return data

    def keep_file(self, data):
        try:
            if data.get("upload"):
                self.file = store_file(data["upload"], by=self.by)
            elif data.get("kept"):
                since = timezone.now() - KEPT_FOR
                own = StoredFile.objects.filter(uploaded_by=self.by, uploaded_at__gte=since)
                self.file = own.filter(pk=data["kept"]).first()
        except ValidationError as refusal:
            self.add_error("upload", refusal)
        if self.file:
            self.data = self.data.copy()
            self.data["kept"] = str(self.file.pk)
            words = _("“%(name)s” has been saved. Choose a file only if you want to upload a different one.")
            self["upload"].help_text = words % {"name": self.file.name}

    def facts(self):
        """What ``file_case`` takes beside the filer."""
        facts = {name: value for name, value in self.cleaned_data.items() if name not in NOT_FACTS}
        return facts | {"reasons": list(self.cleaned_data["reasons"]), "files": [self.file] if self.file else []}


class CorrectionForm(MergingForm, CaseForm):
    """The same with everything filled in. ``seen``: the version that the page showed."""

    version_field = "seen"
    seen = RowVersionField()

    def __init__(self, *args, case, **kwargs):
        known = {name: getattr(case, name) for name in KEPT}
        known |= {"category": case.category.key, "reasons": list(case.reasons.all()), "seen": case.row_version}
        super().__init__(*args, initial=known, is_firm=bool(case.firm_id), **kwargs)
        self.fields["upload"].label = _("Another document")


def branches():
    """The leaves of the tree of capabilities under their branches, as choices by key. One query."""
    rows = list(Capability.objects.select_related("parent").order_by("order", "sort_text", "pk"))
    above = {row.parent_id for row in rows}
    groups = {row.pk: (str(row), []) for row in rows if row.pk in above}
    loose = []
    for row in rows:
        if row.pk not in above:
            (groups[row.parent_id][1] if row.parent_id in groups else loose).append((row.key, str(row)))
    return [*(group for group in groups.values() if group[1]), *loose]


class PaperForm(forms.Form):
    """One more paper of a case."""

    upload = forms.FileField(label=gettext_lazy("Another document"), widget=forms.FileInput({"accept": ACCEPTED}))
