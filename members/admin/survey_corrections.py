"""The confirmation pages that undo a mistake in an annual survey."""

from collections.abc import Sequence
from functools import partial
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import path, reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.current_user import signed_in_user
from accounts.registries.mistakes import confirm_deletion
from core.admin.confirmation import ReasonForm, confirm_step
from core.admin.pages import for_who_may
from members.domain.surveys.withdrawn import JOBS, SALES, withdrawn_of
from members.models import FirmReturn, ReturnRound
from members.notifications.representatives import outcome_of
from members.services import survey_corrections as services
from persian.digits import localised
from persian.forms import JalaliDateField
from persian.jalali import today

PERMISSION = "members.open_returnround"
TOPICS = {JOBS: gettext_lazy("People employed, women and graduates"), SALES: gettext_lazy("Sales and exports")}


class ReopenForm(ReasonForm):
    field_order = ("due_on", "why")
    due_on = JalaliDateField(label=gettext_lazy("Deadline"))


class TopicsForm(ReasonForm):
    def __init__(self, *, topics: Sequence[str], **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.fields["topics"] = forms.MultipleChoiceField(
            label=_("Which figures?"),
            choices=[(topic, TOPICS[topic]) for topic in topics],
            initial=list(topics) if len(topics) == 1 else [],
            widget=forms.CheckboxSelectMultiple,
        )
        self.order_fields(["topics"])


def _page_of(survey: ReturnRound) -> str:
    return reverse("admin:members_returnround_change", args=[survey.pk])


def _confirm(request: HttpRequest, survey: ReturnRound, **page: Any) -> HttpResponse:
    subject = _("Annual survey of %(year)s") % {"year": localised(survey.year.year)}
    return confirm_step(request, model=ReturnRound, subject=subject, back=_page_of(survey), **page)


def _require_any(topics: Sequence[str]) -> None:
    if not topics:
        raise ValidationError(_("This survey has no such figures."))


@for_who_may(PERMISSION)
def withdraw(request: HttpRequest, pk: int) -> HttpResponse:
    survey = get_object_or_404(ReturnRound, pk=pk)
    topics = services.withdrawable(survey)
    return _confirm(
        request,
        survey,
        title=_("Withdraw published figures"),
        consequences=[
            _("The public sees a fixed notice instead of these figures and the change to and from this year."),
            _("They can be restored, but never corrected: the difference would reveal the firm’s answer."),
            _("The members’ verdict and frozen reports stay. Your reason is not public."),
            _(
                "Indicator readings that repeat the jobs figures are withdrawn too. Those that are verified, or in a "
                "closed month or year, are listed under “Records to review”."
            ),
        ],
        form_class=partial(TopicsForm, topics=topics),
        check=lambda: _require_any(topics),
        perform=partial(services.withdraw_figures, survey=survey, by=signed_in_user(request)),
        done=_("The figures were withdrawn."),
    )


@for_who_may(PERMISSION)
def restore(request: HttpRequest, pk: int) -> HttpResponse:
    survey = get_object_or_404(ReturnRound, pk=pk)
    topics = withdrawn_of(survey)
    return _confirm(
        request,
        survey,
        title=_("Restore withdrawn figures"),
        consequences=[
            _("The figures are public again, exactly as they were first published."),
            _("Withdrawn indicator readings stay withdrawn. Record them again under “Automatic indicators”."),
        ],
        form_class=partial(TopicsForm, topics=topics),
        check=lambda: _require_any(topics),
        perform=partial(services.restore_figures, survey=survey, by=signed_in_user(request)),
        done=_("The figures were restored."),
    )


@for_who_may(PERMISSION)
def reopen(request: HttpRequest, pk: int) -> HttpResponse:
    survey = get_object_or_404(ReturnRound, pk=pk)
    return _confirm(
        request,
        survey,
        title=_("Reopen the survey"),
        consequences=[
            _("Firms can respond again, and the figures that they have given stay."),
            _("Answers to the opinion questions were erased at closing, so firms are asked those again."),
        ],
        form_class=partial(ReopenForm, initial={"due_on": survey.due_on if survey.due_on > today() else None}),
        check=lambda: services.require_reopenable(survey),
        perform=lambda **typed: services.reopen_survey(survey=survey, by=signed_in_user(request), **typed).report(
            request
        ),
        done=_("The survey is open again."),
    )


@for_who_may(PERMISSION)
def delete(request: HttpRequest, pk: int) -> HttpResponse:
    survey = get_object_or_404(ReturnRound, pk=pk)
    return confirm_deletion(
        request,
        survey,
        name=_("Annual survey of %(year)s") % {"year": localised(survey.year.year)},
        back=_page_of(survey),
        success_url=reverse("admin:members_returnround_changelist"),
        check=lambda: services.require_unanswered(survey, signed_in_user(request)),
        perform=lambda why: services.delete_survey(survey=survey, by=signed_in_user(request), why=why).report(request),
    )


@for_who_may("members.add_firmreturn")
def delete_response(request: HttpRequest, pk: int, year: int) -> HttpResponse:
    survey = get_object_or_404(ReturnRound, year__year=year)
    response = get_object_or_404(FirmReturn, firm=pk, year=survey.year_id)
    back = reverse("admin:members_firm_change", args=[pk], query={"tab": "surveys"})

    def perform(why: str) -> None:
        outcome_of(services.delete_response(response=response, by=signed_in_user(request), why=why)).report(request)

    return confirm_deletion(
        request,
        response,
        name=_("Response of %(firm)s to the %(year)s survey") % {"firm": response.firm, "year": localised(year)},
        back=back,
        success_url=back,
        check=lambda: services.require_deletable_response(response, survey),
        perform=perform,
    )


PAGES = [
    path("<int:pk>/withdraw/", withdraw, name="members_returnround_withdraw"),
    path("<int:pk>/restore/", restore, name="members_returnround_restore"),
    path("<int:pk>/reopen/", reopen, name="members_returnround_reopen"),
    path("<int:pk>/mistake/", delete, name="members_returnround_mistake"),
]
