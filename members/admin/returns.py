"""The rounds of returns as staff run them: opened for a year, watched on a list of late firms, closed."""

from functools import partial

from django import forms
from django.contrib import admin
from django.core.exceptions import PermissionDenied, ValidationError
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils.decorators import method_decorator
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext

from accounts.registries import mistakes
from core.admin.actions import Action, Actions
from core.admin.admin import column
from core.admin.confirmation import confirm_step
from core.admin.pages import frame, read_or_write
from core.admin.record_parts import admin_url
from core.admin.tabs import period_tabs
from core.db.pagination import page_of
from council.models import ProgramYear
from filing.admin import ReadOnlyAdmin
from members.admin.survey_corrections import PAGES, PERMISSION
from members.domain.surveys.outliers import responses_to_check
from members.domain.surveys.verdict import Question, verdict_of
from members.domain.surveys.withdrawn import notice, withdrawn_of
from members.models import Firm, ReturnRound
from members.notifications.returns import is_rung, late_firms, late_list, occasion_of
from members.services.returns import close_round, move_due_day, open_round
from members.services.snapshots import count_unpublished
from members.services.survey_closing import closing_day
from members.services.survey_corrections import withdrawable
from persian.digits import localised
from persian.forms import JalaliDateField
from persian.holidays import warn_of_holidays
from persian.jalali import today
from post.outcome import if_sent

ON_A_PAGE = 20  # late firms


class DueForm(forms.Form):
    due_on = JalaliDateField(label=gettext_lazy("due on"))


class OpenForm(DueForm):
    """The years that have begun and have no round yet. Only the last ended year is ever preselected."""

    field_order = ["year", "due_on"]
    year = forms.ModelChoiceField(
        ProgramYear.objects.none(), label=gettext_lazy("year"), empty_label=gettext_lazy("Choose a year")
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        years = ProgramYear.objects.filter(start__lte=today()).order_by("-year")
        self.fields["year"].queryset = years.filter(return_round__isnull=True)
        self.fields["year"].initial = years.filter(end__lt=today()).first()


def require_year_without_survey():
    if not ProgramYear.objects.filter(start__lte=today(), return_round=None).exists():
        raise ValidationError(_("Every programme year that has begun already has a survey."))


@admin.register(ReturnRound)
class ReturnRoundAdmin(ReadOnlyAdmin):
    """Adding opens a round; a round's own page is its list of late firms. Both ask for their own permission."""

    list_display = ["shown_year", "opened_on", "due_on", "closed_on", "shown_filed"]
    list_filter = [period_tabs("closed_on", end_included=False)]
    list_select_related = ["year"]
    own_pages = PAGES

    shown_year = column(gettext_lazy("year"), "year__year", localised)

    @admin.display(description=gettext_lazy("responses received"))
    def shown_filed(self, return_round):
        return localised(return_round.response_count)

    def has_add_permission(self, request):
        return request.user.has_perm(PERMISSION)

    @method_decorator(read_or_write)
    def add_view(self, request, form_url="", extra_context=None):
        if not self.has_add_permission(request):
            raise PermissionDenied

        def open_survey(year, due_on):
            opened = open_round(year=year, due_on=due_on, by=request.user)
            warn_of_holidays(request, [due_on])
            return opened

        with_reminders = _(
            "Active firms will see the survey in “My account” immediately. They are reminded two weeks before the "
            "deadline, three days before it and the day after it. The survey closes automatically 30 days after the "
            "deadline, and its totals are then published."
        )
        without = _("The survey closes automatically 30 days after the deadline, and its totals are then published.")
        return confirm_step(
            request,
            model=ReturnRound,
            title=_("Open an annual survey"),
            consequences=[if_sent(with_reminders, without)],
            check=require_year_without_survey,
            form_class=OpenForm,
            button=_("Open the survey"),
            perform=open_survey,
            done=if_sent(
                _("The survey is open. Firms will see it in “My account” and receive reminders."),
                _("The survey is open."),
            ),
            success_url=admin_url,
            back=reverse("admin:members_returnround_changelist"),
        )

    @method_decorator(read_or_write)
    def change_view(self, request, object_id, form_url="", extra_context=None):
        """Who has filed and who is late; POST moves the last day (``act=due``) or closes the round (``act=close``)."""
        if not request.user.has_perm("members.view_returnround"):
            raise PermissionDenied
        rounds = ReturnRound.objects.select_related("year", "opened_by")
        return_round = get_object_or_404(rounds, pk=object_id if str(object_id).isdecimal() else None)
        may_act = request.user.has_perm(PERMISSION)
        to_check = responses_to_check(return_round) if may_act and return_round.is_open else []
        actions = Actions(request, survey_actions(request, return_round, to_check) if may_act else [], default="due")
        if response := actions.dispatch(request.path):
            return response
        asked, filed = Firm.objects.asked_for(return_round.year).count(), return_round.response_count
        page = page_of(late_firms(return_round), ON_A_PAGE, request.GET.get("page")) if return_round.is_open else None
        context = frame(
            request,
            ReturnRound,
            title=pgettext("members", "Annual survey %(year)s") % {"year": localised(return_round.year.year)},
            round=return_round,
            page_actions=actions,
            withdrawals=[notice(topic, return_round.year.year) for topic in withdrawn_of(return_round)],
            to_check=to_check,
            page=page,
            late=late_list(return_round, page) if page else [],
            filed=filed,
            unpublished=count_unpublished(return_round),
            asked=asked if return_round.is_open else return_round.asked,
            verdict=verdict_rows(return_round),
            closes_on=closing_day(return_round),
            is_rung=is_rung(return_round),
            occasion=bool(return_round.is_open and occasion_of(return_round, today())),
        )
        return render(request, "admin/members/returnround.html", context, status=actions.status)


def survey_actions(request, survey, to_check):
    def move_deadline(due_on):
        move_due_day(return_round=survey, due_on=due_on, by=request.user)
        warn_of_holidays(request, [due_on])

    return [
        Action(
            "close",
            _("Close the survey"),
            consequences=[
                *([_("Some answers look unusual. Check them on this page first.")] if to_check else []),
                _("Closing publishes the totals. After this, responses cannot be submitted or corrected."),
                _("This cannot be undone once five firms have responded. Wrong totals can only be withdrawn."),
            ],
            perform=partial(close_round, return_round=survey, by=request.user),
            done=_("The survey is closed. Responses for this year can no longer be submitted or corrected."),
            is_offered=survey.is_open,
            is_destructive=True,
        ),
        Action(
            "due",
            _("Change the deadline"),
            form_class=partial(DueForm, initial={"due_on": survey.due_on}),
            perform=move_deadline,
            done=_("The deadline was changed. Reminders to firms will follow the new date."),
            is_offered=survey.is_open,
            is_primary=True,
        ),
        *correction_links(survey),
    ]


def correction_links(survey):
    steps = [
        ("withdraw", _("Withdraw published figures"), withdrawable(survey)),
        ("restore", _("Restore withdrawn figures"), withdrawn_of(survey)),
        ("reopen", _("Reopen the survey"), not survey.is_open and not survey.has_published),
        ("mistake", mistakes.TITLE, not survey.response_count and not survey.has_published),
    ]
    return [
        Action(name, label, url=admin_url(survey, name), is_destructive=name == "mistake")
        for name, label, is_possible in steps
        if is_possible
    ]


def verdict_rows(return_round):
    """The totals that the public sees: each statement with its respondents and their three answers."""
    return [
        (Question(row.question).label, [row.firms, row.agree, row.neutral, row.disagree])
        for row in verdict_of(return_round)
    ]
