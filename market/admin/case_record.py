"""The actions, related rows and history on the record page of a reported purchase."""

from functools import partial
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest
from django.urls import reverse
from django.utils.functional import lazy
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from core.admin.actions import Action
from core.admin.record_parts import Event, Row, RowList, admin_url
from core.forms.confirming import bind_tick
from core.forms.reasons import reason_field
from council.forms import WholeNumberField
from council.models import Institution
from filing.corrections import CORRECTED
from filing.versions import RowVersionField
from market.admin.case_reopening import is_reopenable
from market.admin.office_cases import is_correctable
from market.domain.cases import reading
from market.models import ProcurementCase
from market.models.case import MOST_ABLE
from market.notifications.letters import decision_outcome, notification_text
from market.services import cases as services
from market.views.cases.forms import CHOOSE
from persian.cities import city_name
from persian.forms import NormalisedCharField
from persian.jalali import format_moment
from persian.numbers import rial
from persian.private_numbers import MASK_NOTE, find_private_numbers

State = ProcurementCase.State
NEXT_STEP: dict[str, str] = {
    State.SUBMITTED: services.CHECK,
    State.CHECKED: services.DECIDE,
    State.COUNTED: "market.release_case",
}
STEPS = dict(State.choices) | {  # else names were released
    "not released": gettext_lazy("publication of names revoked"),
    CORRECTED: gettext_lazy("corrected by the reporter; before and after:"),
}


class ActForm(forms.Form):
    """``seen``: the version of the case that the page showed."""

    hides_optional = True

    seen = RowVersionField()

    def __init__(self, *, case: ProcurementCase, **kwargs: Any) -> None:
        named = {"names_buyer": case.names_buyer, "names_firm": case.names_firm}
        super().__init__(
            initial={"seen": case.row_version, "buyer": case.buyer_id, "note": case.note, **named}, **kwargs
        )


class CheckForm(ActForm):
    supply = forms.ChoiceField(
        label=gettext_lazy("Could members have supplied it?"), choices=[*CHOOSE, *ProcurementCase.Supply.choices]
    )
    able_members = WholeNumberField(
        label=gettext_lazy("Number of members"), min_value=1, max_value=MOST_ABLE, required=False,
        help_text=gettext_lazy(
            "Count members with the right capability and size. The suggestion shown considers capability only."),
    )  # fmt: skip
    buyer = forms.ModelChoiceField(
        Institution.objects.all(), label=gettext_lazy("Buying institution"), required=False,
        help_text=gettext_lazy("Leave blank if the buyer is not listed."),
    )  # fmt: skip
    note = NormalisedCharField(
        label=gettext_lazy("Note for reviewers (hidden from the reporter)"), max_length=2000, required=False,
        widget=forms.Textarea({"rows": 3}),
    )  # fmt: skip

    def clean(self) -> dict[str, Any]:
        return self.cleaned_data | {"clears_buyer": self.data.get("buyer") == ""}


class CountForm(ActForm):
    is_other = forms.BooleanField(
        label=gettext_lazy("This is a different purchase from the one already counted with the same request number."),
        required=False,
    )

    def __init__(self, *, case: ProcurementCase, **kwargs: Any) -> None:
        super().__init__(case=case, **kwargs)
        if others := list(services.look_alikes(case).values_list("pk", "state")):
            bind_tick(self, "is_other", others)
        else:
            del self.fields["is_other"]


class RejectForm(ActForm):
    reason = reason_field(gettext_lazy("Reason for not counting it (shown to the reporter)"), required=False)


class ReleaseForm(ActForm):
    names_buyer = forms.BooleanField(label=gettext_lazy("Name the buyer publicly"), required=False)
    names_firm = forms.BooleanField(label=gettext_lazy("Name the reporting firm publicly"), required=False)
    why = reason_field(required=False)

    def __init__(self, *, case: ProcurementCase, **kwargs: Any) -> None:
        super().__init__(case=case, **kwargs)
        if not (case.firm_id and case.firm_agrees):
            self.fields["names_firm"].widget = forms.HiddenInput()
        if find_private_numbers(case.shown_buyer):
            self.fields["names_buyer"].help_text = MASK_NOTE


def may_take_step(case: ProcurementCase, user: Any) -> bool:
    permission = NEXT_STEP.get(case.state, "")
    return bool(user.has_perm(permission) and services.may_handle(case, user, permission))


def needs_colleague(case: ProcurementCase, user: Any) -> bool:
    """Whether the user has the role for the next step, but is a party to the case."""
    return case.state in NEXT_STEP and user.has_perm(NEXT_STEP[case.state]) and not may_take_step(case, user)


def actions(request: HttpRequest, case: ProcurementCase) -> list[Action]:
    user = request.user
    may_act = may_take_step(case, user)

    def step(state: str, form_class: type[ActForm], service: Any) -> dict[str, Any]:
        return {
            "permission": NEXT_STEP[state],
            "is_offered": may_act and case.state == state,
            "form_class": partial(form_class, case=case),
            "perform": partial(service, case=case, by=user),
        }

    def report(text: str, decided: ProcurementCase) -> None:
        messages.success(request, text)
        decision_outcome(decided).report(request)

    return [
        Action(
            "check",
            _("Review the case"),
            **step(State.SUBMITTED, CheckForm, services.check_case),
            done=_("The review was saved."),
            is_primary=True,
        ),
        Action(
            "count",
            _("Count the case"),
            **step(State.CHECKED, CountForm, services.count_case),
            consequences=[
                _("The case will be added to the statistics in a future publication, together with others."),
                _("You can reopen the case until then. For a finished year, that may be tonight."),
                lazy(notification_text, str)(case),
            ],
            done=partial(report, _("The case now counts in the statistics.")),
            is_primary=True,
        ),
        Action(
            "reject",
            _("Reject the case"),
            **step(State.CHECKED, RejectForm, services.reject_case),
            done=partial(report, _("The case was rejected.")),
            is_destructive=True,
        ),
        Action(
            "release",
            _("Choose public names"),
            **step(State.COUNTED, ReleaseForm, services.release_case),
            consequences=[
                _(
                    "No names from this case are made public unless you release them. A released case appears in a "
                    "public list with its amount and reasons. To revoke the release, untick all the boxes."
                )
            ],
            done=_("The public visibility settings were saved."),
        ),
        *links(user, case, may_act=may_act),
    ]


def links(user: Any, case: ProcurementCase, *, may_act: bool) -> list[Action]:
    following = ProcurementCase.objects.visible_to(user).waiting().exclude(pk=case.pk).first()
    return [
        Action(
            "correct",
            _("Correct the report"),
            url=reverse("admin:market_case_correct", args=[case.pk]),
            is_offered=is_correctable(case, user),
        ),
        Action(
            "reopen",
            _("Reopen the case"),
            url=reverse("admin:market_case_reopen", args=[case.pk]),
            is_offered=is_reopenable(case, user) and (may_act or not needs_colleague(case, user)),
        ),
        Action(
            "next",
            _("Next pending case"),
            url=admin_url(following or case),
            is_offered=bool(following),
            is_primary=True,
        ),
    ]


def lists(request: HttpRequest, case: ProcurementCase) -> list[RowList]:
    able = reading.able_members(case.category)
    alike = services.look_alikes(case).visible_to(request.user).select_related("firm", "institution", "category")
    duplicates = [
        Row(one, admin_url(one), one.get_state_display(), f"{one.category} · {rial(one.amount)} · {filer_name(one)}")
        for one in alike[:10]
    ]
    papers = [
        Row(paper.file.name, reverse("filing:file", args=[paper.file_id]), format_moment(paper.added_at))
        for paper in case.evidence.select_related("file")
    ]
    firms = [
        Row(firm, admin_url(firm), city_name(firm.city), firm.get_size_display()) for firm in able[: reading.SUGGESTED]
    ]
    nobody = _("No active member has this capability.")
    return [
        RowList(_("Possible duplicates"), duplicates),
        RowList(_("Supporting documents"), papers),
        RowList(_("Members with this capability"), firms, count=able.count(), empty=nobody),
    ]


def filer_name(case: ProcurementCase) -> object:
    return case.filer or _("the secretariat")


def history(request: HttpRequest, case: ProcurementCase) -> list[Event]:
    return [
        Event(STEPS.get(row.new, _("names made public")), row.at, row.by, "" if row.new == State.CHECKED else row.why)
        for row in reading.steps_of(case).reverse()
    ]
