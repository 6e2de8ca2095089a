"""The question “Is today …?”, asked while the scheduled jobs wait: its health check, dashboard entry and page."""

import datetime as dt

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from accounts.models import User
from accounts.registries.waiting import Kind, WaitingItem
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may, frame
from ops.monitoring.readings import MAY_LOOK, TWICE, Reading
from persian.jalali import format_day, format_moment, today
from post.tasks import date_check

WAITING = _("Reminders and deadlines are on hold until you confirm it. If it is wrong, correct the computer’s date.")


class DateForm(forms.Form):
    """Holds the day that the page showed, which the clock may have left since."""

    day = forms.CharField(widget=forms.HiddenInput)


def question() -> str:
    return gettext("Is today %(day)s?") % {"day": format_day(today(), "full")}


def last_run_text(last_run: dt.datetime | None) -> str:
    if last_run is None:
        return gettext("Not run yet.")
    return gettext("Scheduled jobs last ran on %(moment)s.") % {"moment": format_moment(last_run)}


def computer_date() -> Reading:
    """Check that the scheduled jobs do not wait for the date. One query."""
    last_run = date_check.last_run()
    is_waiting = date_check.is_far_from(last_run)

    def say() -> str:
        return f"{question()} {last_run_text(last_run)}" if is_waiting else last_run_text(last_run)

    return Reading(
        "date",
        _("Computer’s date"),
        say,
        is_wrong=is_waiting,
        is_known=last_run is not None,
        advice=_(
            "Scheduled jobs are on hold. If the date is wrong, correct it. If it is right, confirm it on the "
            "dashboard; otherwise they resume after 24 hours of running."
        ),
        figures={"scheduler_last_run_timestamp_seconds": last_run.timestamp() if last_run else 0},
        patience=TWICE,  # a machine that has just started may still be setting its clock
    )


def waiting_items(user: User) -> list[WaitingItem]:
    """One query."""
    if not user.has_perm(MAY_LOOK) or not date_check.is_in_doubt():
        return []
    return [WaitingItem(1, question(), reverse("admin:confirm_date"), str(WAITING), urgent=True, kind=Kind.WARNING)]


@for_who_may(MAY_LOOK)
def confirm_date(request: HttpRequest) -> HttpResponse:
    last_run = date_check.last_run()
    if not date_check.is_far_from(last_run):
        messages.info(request, gettext("The computer’s date needs no confirmation."))
        return redirect("admin:index")
    if request.method == "POST" and request.POST.get("day") != today().isoformat():
        messages.error(request, gettext("The computer’s date has changed since you opened this page. Check it again."))
        return redirect("admin:confirm_date")
    return confirm_step(
        request,
        title=question(),
        consequences=[
            last_run_text(last_run),
            WAITING,
            _("Once you confirm it, requests close, courses begin and old data is deleted by this date."),
        ],
        form_class=DateForm,
        initial={"day": today().isoformat()},
        save=lambda _form: date_check.accept_date(),
        button=_("Yes, the date is right"),
        done=_("The date was confirmed. Scheduled jobs resume within a minute."),
        is_final=True,
        back=reverse("admin:index"),
        context=frame(request),
    )
