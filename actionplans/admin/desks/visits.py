"""The supervisor records a visit: the day, the plans seen, the findings, a file."""

from functools import partial

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from actionplans import services
from actionplans.admin.desks.money_forms import VisitForm
from actionplans.admin.desks.progress import chosen_year
from actionplans.domain.visit_schedule import last_visit
from actionplans.domain.working_years import year_choices
from actionplans.models import SupervisionVisit
from actionplans.notifications.visits import next_due
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from council.models import ProgramYear
from filing.idempotency import claim
from persian.jalali import format_day


@for_who_may("actionplans.record_visit")
def visit_record(request):
    """GET shows the form for a year; POST records the visit. The same post twice records once."""
    year = chosen_year(request)
    is_running = year is not None and year.state == ProgramYear.State.RUNNING

    def check():
        if not is_running:
            raise ValidationError(_("No year is in progress. Visits can be recorded only for a year in progress."))
        if not year.plans.approved().exists():
            raise ValidationError(_("No plans have been approved for this year yet, so there is nothing to visit."))

    schedule = {"last": last_visit(year), "due_on": next_due(year)} if is_running else {}
    return confirm_step(
        request,
        model=SupervisionVisit,
        title=_("Record a supervision visit"),
        consequences=[
            _("The date, plans and findings become public at once. A visit can be withdrawn, but not edited.")
        ],
        check=check,
        form_class=partial(VisitForm, year=year, by=request.user),
        button=_("Record the visit"),
        save=partial(record, request),
        back=reverse("admin:actionplans_supervisionvisit_changelist"),
        context={"year": year, "years": year_choices(year), **schedule},
        template="actionplans/visit_record.html",
    )


@transaction.atomic
def record(request, form):
    """Record the visit and go on to verification, unless this very post was here before."""
    if not claim("record_visit", form.fingerprint(), user=request.user).is_first:
        messages.info(request, _("This visit has already been recorded."))
        return None
    names = ("visited_on", "plans", "findings", "findings_en", "is_file_public")
    data = {name: form.cleaned_data[name] for name in names}
    visit = services.record_visit(year=form.year, by=request.user, file=form.kept_file, **data)
    text = _("The visit on %(day)s was recorded. You can now verify the progress you saw.")
    messages.success(request, text % {"day": format_day(visit.visited_on)})
    return redirect(reverse("admin:actionplans_verify_desk", query={"year": form.year.year, "visit": visit.pk}))
