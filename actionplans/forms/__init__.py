"""The forms of plans in admin: their shape, and what only the form can know."""

from decimal import Decimal

from django import forms
from django.core.exceptions import ValidationError
from django.db.models import Case, Q, When
from django.urls import reverse
from django.utils.translation import get_language

from actionplans.forms.deferred_form import DeferredChangesForm
from actionplans.models import ActionPlan, Funding, PlanProposal
from actionplans.models.undecided import undecided
from core.governance import gettext_lazy as _
from core.refusals import BlockedError
from council.models import Decision, ProgramYear
from council.registries import subjects
from persian.digits import localised
from persian.direction import isolate
from persian.figure_fields import FigureField, PercentField
from persian.numbers import rial
from persian.pairs import in_language

STOPS_A_PLAN = Q(plan_proposals__act=PlanProposal.Act.STOP)  # such a motion takes only new weights


class FigureInput(forms.TextInput):
    """A number as it is read in the language of the page; digits of any script are taken back."""

    def __init__(self, attrs=None):
        super().__init__({"inputmode": "decimal", "dir": "ltr", "autocomplete": "off", "size": 8} | (attrs or {}))

    def format_value(self, value):
        if isinstance(value, Decimal):
            value = f"{value.normalize():f}"
            value = value.replace(".", "٫") if get_language() == "fa" else value
        return None if value in (None, "") else localised(value)


class ModelFigureField(FigureField):
    """The box of a decimal column: digits of any script; its limits are the column's own."""

    widget = FigureInput

    def __init__(self, *, max_digits=None, decimal_places=None, **kwargs):
        super().__init__(**kwargs)


class FundingProposalForm(forms.Form):
    """Which pledges go to one proposed decision."""

    fundings = forms.ModelMultipleChoiceField(
        Funding.objects.none(), label=_("Budget lines not included in a decision"), widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, *args, year, **kwargs):
        super().__init__(*args, **kwargs)
        pledges = Funding.objects.pledged_only().exclude(plan__year__state=ProgramYear.State.CLOSED)
        self.fields["fundings"].queryset = pledges.select_related("plan__year", "institution").order_by(
            "plan__year__year", "plan__number", "pk"
        )
        self.fields["fundings"].label_from_instance = lambda row: of_year(funding_label(row), row.plan.year, year)


class WeightsForm(DeferredChangesForm):
    """New weights for approved plans, by one proposed decision."""

    decision = forms.ModelChoiceField(Decision.objects.none(), label=_("decision"))

    def __init__(self, *args, year, **kwargs):
        super().__init__(*args, **kwargs)
        offer_decisions(self.fields["decision"], year)
        self.plans = list(year.plans.approved().exclude(state=ActionPlan.State.COMPLETED).order_by("number"))
        for plan in self.plans:
            self.fields[f"weight-{plan.pk}"] = PercentField(
                label=str(plan), widget=FigureInput, initial=plan.weight, show_hidden_initial=True
            )

    def clean(self):
        """The sum is known here already; what else the plans of the decision do is checked when it is adopted.

        A weight that stands as the page showed it is no wish to go back, when a decision changed it meanwhile.
        """
        cleaned = super().clean()
        self.changes = {
            plan: cleaned[name]
            for plan in self.plans
            if (name := f"weight-{plan.pk}") in cleaned and name in self.changed_data and cleaned[name] != plan.weight
        }
        if not self.changes and not self.errors:
            raise ValidationError(_("No weights were changed."))
        self.require_consent(self.changes)
        return cleaned


def plan_label(plan):
    return _("%(plan)s (year %(year)s)") % {"plan": plan, "year": localised(plan.year.year)}


def funding_label(funding):
    """«۳. همکاری با دانشگاه‌ها: اداره کل فنی و حرفه‌ای، ۱٬۵۰۰٬۰۰۰ ریال، نقدی»."""
    return _("%(plan)s: %(institution)s, %(amount)s, %(kind)s") % {
        "plan": isolate(funding.plan),
        "institution": isolate(funding.institution),
        "amount": rial(funding.pledged),
        "kind": funding.get_kind_display(),
    }


def of_year(text, year, here):
    """The text, with the year where it is another one than that of the page."""
    return text if year == here else _("%(title)s, year %(year)s") % {"title": text, "year": localised(year.year)}


def offer_decisions(field, year):
    field.queryset = offered_decisions(year)
    field.label_from_instance = decision_label


def require_decision(choices):
    if not choices:
        text = _("The council has no proposals to decide on yet. First add a proposal to an agenda item.")
        raise BlockedError(text, url=reverse("admin:council_meeting_changelist"), code="no decision")


def editable_proposals():
    """Proposals that can take more linked items: undecided, and not under ballot."""
    return Decision.objects.filter(undecided("")).exclude(pk__in=subjects.under_ballot(Q()).values("pk"))


def offered_decisions(year, *, with_year_before=False):
    """The year's proposed decisions; plans are mostly decided before their year begins."""
    years = [year.year, year.year - 1] if with_year_before else [year.year]
    return (
        editable_proposals()
        .filter(agenda_item__meeting__year__year__in=years)
        .select_related("agenda_item__meeting__year")
        .order_by("agenda_item__meeting__year__year", "agenda_item__meeting__number", "pk")
    )


def open_decisions(year):
    """What the council has yet to decide on, the year's own first: a meeting before New Year decides on the next year,
    one after it on what the last one left.
    """
    is_other = Case(When(agenda_item__meeting__year=year, then=0), default=1)
    rows = editable_proposals().exclude(STOPS_A_PLAN).select_related("agenda_item__meeting__year")
    return rows.order_by(is_other, "agenda_item__meeting__held_on", "agenda_item__meeting__number", "pk")


def decision_label(decision):
    """The meeting and the agenda item say which proposal it is: it has no number yet."""
    item = decision.agenda_item
    return f"{item.meeting} · {item.shown_title} · {in_language(decision.text, decision.text_en)[:80]}"
