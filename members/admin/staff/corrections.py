"""The confirmation pages that undo a mistake about one member."""

import datetime as dt
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from accounts.domain.current_user import signed_in_user
from accounts.registries.mistakes import confirm_deletion
from core.admin.confirmation import ReasonForm, confirm_step
from core.admin.pages import for_who_may
from core.forms.reasons import reason_field, reason_form
from members.admin.reviewing.forms import LEAVING_DATE_HINT, REJOINING_DATE_HINT, SHOWN_REASON, SUSPENSION_DATE_HINT
from members.admin.staff.actions import EDIT
from members.domain.conflicts import DECIDE, REVIEW
from members.domain.superseded import refuse_superseded
from members.models import Firm, FirmReview, JointAction
from members.notifications.representatives import outcome_of
from members.services import corrections, suspension
from members.services.deletion import delete_firm, require_deletable
from members.services.review import refuse_own
from persian.forms import JalaliDateField

DELETE = "members.add_firm"
StandingForm = reason_form(SHOWN_REASON, name="reason", max_length=2000)


class JoiningDateForm(forms.Form):
    joined_on = JalaliDateField(label=_("Member since"))
    reason = reason_field(SHOWN_REASON, max_length=2000)


class LeavingDateForm(ReasonForm):
    left_on = JalaliDateField(label=_("left on"))
    field_order = ["left_on"]


class RejoiningDateForm(ReasonForm):
    rejoined_on = JalaliDateField(label=_("rejoined on"))
    field_order = ["rejoined_on"]


class SuspensionDatesForm(ReasonForm):
    suspended_on = JalaliDateField(label=_("Suspended on"))
    lifted_on = JalaliDateField(label=_("Suspension lifted on"))
    field_order = ["suspended_on", "lifted_on"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not self.initial.get("lifted_on"):
            del self.fields["lifted_on"]


def recorded_dates(firm: Firm) -> dict[str, dt.date | None]:
    """The initial values of the forms that correct a date."""
    last = suspension.find_last_suspension(firm)
    return {
        "joined_on": firm.active_since,
        "left_on": corrections.last_departure(firm),
        "rejoined_on": firm.rejoined_on,
        "suspended_on": last.start.day if last else None,
        "lifted_on": last.lifting.day if last and last.lifting else None,
    }


@dataclass(frozen=True)
class Correction:
    """``permission`` is that of the step that it undoes. ``check`` explains a refusal before anything is typed."""

    title: Any
    consequence: Any
    permission: str
    is_possible: Callable[[Firm], object]
    service: Callable[..., Any]
    form: type[forms.Form] = StandingForm
    check: Callable[[Firm], None] = lambda _firm: None


BACK_IN_QUEUE = _("The application awaits review again, with its documents and its place in the queue.")
CORRECTIONS = {
    "reopen": Correction(
        _("Reopen the application"),
        BACK_IN_QUEUE,
        DECIDE,
        lambda firm: firm.state == Firm.State.REJECTED and corrections.is_reopenable(firm),
        corrections.reopen_application,
        check=refuse_superseded,
    ),
    "withdraw-question": Correction(
        _("Continue without an answer"),
        BACK_IN_QUEUE,
        REVIEW,
        lambda firm: firm.state == Firm.State.MORE_INFORMATION,
        corrections.reopen_application,
    ),
    "joining-date": Correction(
        _("Correct the joining date"),
        _("The date decides which surveys the member can answer and which dues it owes. Published totals stay."),
        DECIDE,
        corrections.has_joined,
        corrections.correct_joining_date,
        JoiningDateForm,
    ),
    "leaving-date": Correction(
        _("Correct the leaving date"),
        LEAVING_DATE_HINT,
        "members.suspend_firm",
        corrections.last_departure,
        corrections.correct_leaving_date,
        LeavingDateForm,
    ),
    "rejoining-date": Correction(
        _("Correct the rejoining date"),
        REJOINING_DATE_HINT,
        "members.suspend_firm",
        corrections.has_rejoined,
        corrections.correct_rejoining_date,
        RejoiningDateForm,
    ),
    "suspension-dates": Correction(
        _("Correct the suspension dates"),
        SUSPENSION_DATE_HINT,
        "members.suspend_firm",
        suspension.find_last_suspension,
        suspension.correct_suspension_dates,
        SuspensionDatesForm,
    ),
    "undo-admission": Correction(
        _("Undo the admission"),
        _("The firm returns to its status before it was admitted, and is removed from the directory."),
        DECIDE,
        corrections.last_admission,
        corrections.undo_admission,
        check=corrections.require_no_responses,
    ),
    "undo-confirmation": Correction(
        _("Undo the confirmation of details"),
        _("The profile is due for confirmation on its previous date."),
        REVIEW,
        corrections.term_before_confirmation,
        corrections.undo_confirmation,
        ReasonForm,
    ),
    "restore-logo": Correction(
        _("Restore the previous logo"),
        _("The logo is shown in the directory and on the member’s public page."),
        EDIT,
        corrections.previous_logo,
        corrections.restore_logo,
        ReasonForm,
    ),
    "withdraw-invitation": Correction(
        _("Withdraw the invitation"),
        _("The invitation link stops working. You can invite the contact again."),
        EDIT,
        lambda firm: corrections.staff_invitations(firm).exists(),
        corrections.withdraw_staff_invitations,
        ReasonForm,
    ),
}


def correction_page(request: HttpRequest, firm: Firm, correction: Correction) -> HttpResponse:
    if not request.user.has_perm(correction.permission):
        raise PermissionDenied

    def check() -> None:
        refuse_own(firm, request.user)
        if not correction.is_possible(firm):
            raise ValidationError(_("This is not possible for this member now."))
        correction.check(firm)

    def perform(**typed: Any) -> None:
        result = correction.service(firm=firm, by=request.user, **typed)
        if isinstance(result, list):
            for effect in result:
                messages.warning(request, effect)
        elif result:
            (outcome_of(result) if isinstance(result, FirmReview) else result).report(request)

    return confirm_step(
        request,
        model=Firm,
        title=correction.title,
        subject=firm,
        consequences=[correction.consequence],
        form_class=partial(correction.form, initial=recorded_dates(firm)),
        check=check,
        perform=perform,
        back=reverse("admin:members_firm_change", args=[firm.pk]),
        done=_("Saved."),
    )


@for_who_may(DELETE)
def delete_page(request: HttpRequest, pk: int) -> HttpResponse:
    firm = get_object_or_404(Firm, pk=pk, merged_into=None)
    removed = _("It is removed from the joint action “%(action)s”.")

    def check() -> None:
        refuse_own(firm, request.user)
        require_deletable(firm)

    return confirm_deletion(
        request,
        firm,
        back=reverse("admin:members_firm_change", args=[pk]),
        success_url=reverse("admin:members_firm_changelist"),
        check=check,
        perform=lambda why: delete_firm(firm=firm, by=signed_in_user(request), why=why).report(request),
        notes=[
            *(removed % {"action": action} for action in JointAction.objects.filter(firms=firm)),
            _("Its representatives keep their accounts."),
        ],
    )
