"""The yearly return at the firm's desk: one page for a phone, to file, to correct, to read once the round is over."""

from contextlib import contextmanager
from dataclasses import dataclass

from django import forms
from django.contrib import messages
from django.db import transaction
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.registries.start import Offer
from core.admin.pages import REFUSED, read_or_write
from core.choice_lists import ListSelect
from core.forms.confirming import bind_tick
from core.forms.errors import refusal_in
from council.forms import WholeNumberField, WholeNumberInput
from members.domain.surveys.outliers import large_changes, nearest
from members.models import Firm, FirmReturn, ReturnRound
from members.registries.panels import panel_url
from members.services.returns import FIGURES, ReturnChangedError, file_return
from members.services.verdict import ballot_of, record_verdict
from members.views.desk.verdict import VerdictForm
from members.views.desk.views import own_firm
from persian.forms import RialOrZeroField
from persian.jalali import today, year_name
from persian.widgets import RialInput

PEOPLE = {"maxlength": 8}
MONEY = {"data-rials": "", "size": 24}


def people(label, help_text=""):
    return WholeNumberField(label=label, help_text=help_text, min_value=0, widget=WholeNumberInput(PEOPLE))


def money(label, help_text=""):
    return RialOrZeroField(label=label, help_text=help_text, widget=RialInput(MONEY))


class ReturnForm(forms.Form):
    """``seen_version`` is what the person saw."""

    staff = people(
        gettext_lazy("People employed at the end of the year"),
        gettext_lazy("Everyone who works at the firm, including its owners."),
    )
    women = people(gettext_lazy("Of whom women"))
    graduates = people(gettext_lazy("Of whom university graduates"))
    sales_band = forms.ChoiceField(
        label=gettext_lazy("Annual sales"),
        choices=lambda: [("", gettext_lazy("Choose a range")), *FirmReturn.SALES_BANDS.choices()],
        widget=ListSelect(FirmReturn.SALES_BANDS),
    )
    local_sales = money(
        gettext_lazy("Of which sales within the province, in rials"),
        gettext_lazy("In whole rials, such as 1,500,000,000. Enter 0 if none."),
    )
    exports = money(gettext_lazy("Of which exports, in rials"), gettext_lazy("In whole rials. Enter 0 if none."))
    seen_version = forms.IntegerField(required=False, min_value=0, widget=forms.HiddenInput)

    def __init__(self, *args, firm=None, year=None, **kwargs):
        super().__init__(*args, **kwargs)
        self.firm, self.year = firm, year

    def clean(self):
        """What can be seen from the answers alone, all at once: the model's own rules, said at the fields."""
        data = super().clean()
        figures = {name: data.get(name) for name in FIGURES}
        with refusal_in(self, at_fields=True):
            FirmReturn(**{name: value for name, value in figures.items() if value not in (None, "")}).clean()
        if self.firm:
            self.ask_about_large_changes(figures)
        return data

    def ask_about_large_changes(self, figures):
        """Figures that are already on record were confirmed when they were entered."""
        responses = list(self.firm.returns.select_related("year"))
        filed = next((row for row in responses if row.year.year == self.year), None)
        new = {name: value for name, value in figures.items() if value != getattr(filed, name, None)}
        if doubts := large_changes(new, nearest(responses, self.year)):
            self.fields["is_checked"] = forms.BooleanField(label=_("I have checked these figures and they are correct"))
            if not bind_tick(self, "is_checked", figures):
                self.add_error("is_checked", " ".join([*doubts, _("Correct the figures, or confirm them.")]))

    def figures(self):
        return {name: value for name, value in self.cleaned_data.items() if name != "seen_version"}

    @contextmanager
    def catching_up(self):
        """After a version conflict, submitting the form again replaces the other person's answers."""
        try:
            yield
        except ReturnChangedError as changed:
            self.data, self.theirs = self.data.copy(), changed.theirs
            self.data["seen_version"] = changed.theirs.row_version
            raise


@dataclass(frozen=True)
class DeskReturn:
    """One round as the firm's desk lists it."""

    return_round: ReturnRound
    filed: FirmReturn | None
    url: str

    @property
    def is_late(self):
        return self.filed is None and self.return_round.is_open and self.return_round.due_on < today()


def desk_returns(firm):
    """The rounds of the years in which the firm was a member, newest first: filed, open or missed. Two queries."""
    filed = {row.year_id: row for row in FirmReturn.objects.filter(firm=firm)}
    rounds = ReturnRound.objects.select_related("year").order_by("-year__year")
    asked = [row for row in rounds if row.year_id in filed or was_member(firm, row.year)]
    return [DeskReturn(row, filed.get(row.year_id), return_url(firm, row)) for row in asked]


def was_member(firm, year):
    return firm.was_member_on(year.end)


def return_url(firm, return_round):
    return reverse("members:firm_return", args=[firm.tracking_code, return_round.year.year])


@read_or_write
@own_firm
def firm_return(request, firm, year):
    """Only the firm's own representatives find it. What was typed stays, whatever the refusal."""
    return_round = get_object_or_404(ReturnRound.objects.select_related("year"), year__year=year)
    filed = FirmReturn.objects.filter(firm=firm, year=return_round.year_id).first()
    form = ReturnForm(request.POST if request.method == "POST" else None, initial=shown(filed), firm=firm, year=year)
    verdict = VerdictForm(request.POST if form.is_bound else None, ballot_of(firm, return_round))
    if form.is_valid() and verdict.is_valid():
        with refusal_in(form, at_fields=True):
            send(request, firm, return_round, form, verdict.answers())
            return redirect(request.path)
    context = context_of(firm, return_round, filed, form) | {"verdict": verdict}
    return render(request, "members/desk/return.html", context, status=REFUSED if form.is_bound else 200)


def shown(filed):
    """What stands now, with its version."""
    if filed is None:
        return {}
    return {name: getattr(filed, name) for name in FIGURES} | {"seen_version": filed.row_version}


def send(request, firm, return_round, form, answers):
    """File it. Raises ValidationError."""
    seen = form.cleaned_data["seen_version"]
    with form.catching_up(), transaction.atomic():
        _filed, has_changed = file_return(
            firm=firm, return_round=return_round, figures=form.figures(), by=request.user, seen_version=seen
        )
        has_changed |= bool(answers) and record_verdict(firm=firm, return_round=return_round, answers=answers)
    if has_changed:
        messages.success(
            request, _("Thank you. Your response was submitted. You can correct it until the survey closes.")
        )
    else:
        messages.info(request, _("These figures have already been submitted. Nothing was changed."))


def context_of(firm, return_round, filed, form):
    before = FirmReturn.objects.filter(firm=firm, year__year=return_round.year.year - 1).first()
    versions = list(filed.history.select_related("filed_by").order_by("-history_id")) if filed else []
    return {
        "room": "members",
        "sample": firm.is_sample,
        "firm": firm,
        "round": return_round,
        "year": year_name(return_round.year.year),
        "filed": filed,
        "before": before,
        "versions": versions,
        "first": versions[-1] if versions else filed,
        "last": versions[0] if versions else filed,
        "theirs": getattr(form, "theirs", None),
        "was_member": was_member(firm, return_round.year),
        "may_file": return_round.is_open and firm.state == Firm.State.ACTIVE and was_member(firm, return_round.year),
        "is_late": filed is None and return_round.due_on < today(),
        "form": form,
        "sums_url": reverse("reports:year_firms", args=[return_round.year.year]),
    }


def desk_panel(firm, user):
    """The rounds on the overview of the firm's desk; None before the first round."""
    rows = desk_returns(firm)
    if not rows:
        return None
    note = _("%(year)s submitted") if rows[0].filed else _("%(year)s not submitted")
    facts = [note % {"year": year_name(rows[0].return_round.year.year)}]
    row = Offer(title=_("Annual survey"), url=panel_url(firm, "surveys"), facts=facts)
    return {"template": "members/desk/returns_panel.html", "context": {"rows": rows}, "key": "surveys", "row": row}
