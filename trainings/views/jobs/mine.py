"""Views for posters: post, edit, extend and close vacancies, and read applications."""

import datetime as dt
import uuid
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial, wraps
from typing import Any

from django.contrib import admin, messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.db import transaction
from django.db.models import Count, Prefetch, Q, QuerySet, prefetch_related_objects
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from accounts.domain.access import can_open_admin
from accounts.domain.current_user import signed_in_user
from accounts.models import User
from accounts.views.guards.closed_forms import closed_form
from core.admin.actions import Actions
from core.admin.confirmation import PORTAL_PAGE, confirm_step
from core.admin.pages import REFUSED, frame, read_or_write
from core.forms.errors import refusal_in, refusal_told
from council.models import Institution, InstitutionAgent
from filing.idempotency import claim, form_key
from filing.versions import TRIES, RowChanged
from members.models import Firm
from persian.jalali import today
from post.outcome import Outcome, if_sent
from trainings.domain.job_matching import courses_of
from trainings.models import Application, ApplicationReply, Vacancy
from trainings.models.vacancy import CHANGE
from trainings.services import vacancies as services
from trainings.services.applications import reply_to_application
from trainings.views.jobs.forms import OutcomeForm, ReplyForm, VacancyForm

ON_A_PAGE = 20
VIEW = "trainings.view_vacancy"
ANNOUNCED = {"kind", "title", "title_en", "city", "last_day", "text", "text_en"}  # changes to these are announced
MONTH = dt.timedelta(days=30)


@dataclass(frozen=True)
class Poster:
    """A firm or institution for which the user can post."""

    key: str
    who: Firm | Institution

    @property
    def place(self) -> dict[str, Any]:
        return {"firm": self.who} if isinstance(self.who, Firm) else {"institution": self.who}


def posters_of(user: User) -> list[Poster]:
    """The active firms and the institutions that this person acts for. Two queries."""
    firms = Firm.objects.of(user).active().order_by("sort_text", "pk")
    own = InstitutionAgent.objects.institutions_of(user)
    institutions = Institution.objects.filter(pk__in=own).order_by("sort_text", "pk")
    return [
        *(Poster(firm.tracking_code, firm) for firm in firms),
        *(Poster(institution.key, institution) for institution in institutions),
    ]


def for_posters(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """Allow only representatives of a firm or institution, and course managers."""

    @never_cache
    @login_required
    @wraps(view)
    def guarded(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        user = request.user
        own = Firm.objects.of(user).exists() or InstitutionAgent.objects.institutions_of(user).exists()
        if not own and not user.has_perm(CHANGE):
            text = _(
                "Only member firms and representatives of institutions can post vacancies. The secretariat designates "
                "them."
            )
            raise PermissionDenied(text)
        return view(request, *args, **kwargs)

    return guarded


def counted(vacancies: QuerySet[Any]) -> QuerySet[Any]:
    """What is open first, then the newest; with ``count`` of applications."""
    sent = Count("applications", filter=Q(applications__sent_at__isnull=False, applications__addition_to=None))
    rows = vacancies.select_related("firm", "institution", "capability")
    return rows.annotate(count=sent).order_by("-state", "-number")


def own_vacancies(user: User) -> QuerySet[Any]:
    return counted(Vacancy.objects.run_by(user))


def own_vacancy(request: HttpRequest, number: int) -> Vacancy:
    return get_object_or_404(own_vacancies(signed_in_user(request)), number=number)


@require_safe
@for_posters
def job_desk_list(request: HttpRequest) -> HttpResponse:
    page = Paginator(own_vacancies(signed_in_user(request)), ON_A_PAGE).get_page(request.GET.get("page"))
    return show(request, "list", page=page, may_post=bool(posters_of(signed_in_user(request))))


@read_or_write
@for_posters
def job_new(request: HttpRequest) -> HttpResponse:
    """``?as=`` names who offers it; the form is filled in as far as the portal knows."""
    posters = posters_of(signed_in_user(request))
    if not posters:
        raise PermissionDenied(_("Only active member firms and institutions can post vacancies here."))
    asked = request.POST.get("poster") or request.GET.get("as")
    chosen = next((one for one in posters if one.key == asked), posters[0])
    firm = chosen.who if isinstance(chosen.who, Firm) else None
    facts: dict[str, Any] = {"posters": [(one.key, str(one.who)) for one in posters], "firm": firm}
    if request.method != "POST":
        known = {"poster": chosen.key, "city": firm.city if firm else "", "last_day": today() + MONTH, "places": 1}
        return form_page(request, VacancyForm(initial=known, **facts))
    form = VacancyForm(request.POST, instance=Vacancy(**chosen.place), **facts)
    if not form.is_valid():
        return form_page(request, form)
    vacancy, is_new = post_once(request, form)
    if not is_new:  # resubmitted: treat differences as an edit
        return job_edit(request, vacancy.number)
    messages.success(
        request,
        if_sent(
            _("The vacancy is now on the Jobs and internships page. We will notify you of each application."),
            _("Saved."),
        ),
    )
    return redirect("trainings:job_desk", vacancy.number)


@transaction.atomic
def post_once(request: HttpRequest, form: VacancyForm) -> tuple[Vacancy, bool]:
    """Idempotent. Returns (vacancy, created)."""
    claimed = claim("post job", form_key(request), user=request.user)
    if not claimed.is_first:
        return Vacancy.objects.get(number=claimed.result), False
    vacancy = services.post_vacancy(vacancy=form.instance, by=signed_in_user(request))
    claimed.save_result(vacancy.key)
    return vacancy, True


@read_or_write
@for_posters
def job_edit(request: HttpRequest, number: int) -> HttpResponse:
    """After a concurrent edit, the form is shown again with the other user's values."""
    vacancy = own_vacancy(request, number)
    if vacancy.state != Vacancy.State.OPEN:
        reason = _("This vacancy is already closed. Post a new one if you are hiring again.")
        if request.method == "POST":
            form = VacancyForm(posters=[], firm=vacancy.firm)
            return closed_form(request, reason, back=reverse("trainings:job_desk", args=[number]), form=form)
        messages.info(request, reason)
        return redirect("trainings:job_desk", number)
    if request.method != "POST":
        return form_page(request, VacancyForm(instance=vacancy, posters=[], firm=vacancy.firm), vacancy)
    for _try in range(TRIES):
        form = VacancyForm(request.POST, instance=own_vacancy(request, number), posters=[], firm=vacancy.firm)
        if not form.is_valid():
            break
        try:
            outcome = change(form)
        except RowChanged:
            continue
        messages.success(request, _("Saved."))
        report(request, outcome)
        return redirect("trainings:job_desk", number)
    return form_page(request, form, vacancy)


@transaction.atomic
def change(form: VacancyForm) -> Outcome:
    """Save the edit. A new capability also notifies newly matching people, once each. Raises RowChanged."""
    vacancy = form.instance
    vacancy.changed_at = timezone.now()
    if "capability" in form.changed_data:
        vacancy.told_up_to = 0
        vacancy.told_at = None
    if "last_day" in form.changed_data:
        vacancy.asked_at = None
    form.save()
    return services.tell_of_change(vacancy) if ANNOUNCED & set(form.changed_data) else Outcome()


def report(request: HttpRequest, outcome: Outcome) -> None:
    """What was queued for applicants, if there are any."""
    if outcome.reached or outcome.unreachable:
        outcome.report(request)


def form_page(request: HttpRequest, form: VacancyForm, vacancy: Vacancy | None = None) -> HttpResponse:
    context = {"form": form, "vacancy": vacancy, "key": request.POST.get("key") or uuid.uuid4().hex}
    return show(request, "form", status=REFUSED if form.is_bound else 200, **context)


@read_or_write
@for_posters
def job_desk(request: HttpRequest, number: int) -> HttpResponse:
    """One vacancy with who applied, for its own people alone. A POST replies to one applicant."""
    vacancy = own_vacancy(request, number)
    applications = applications_to(vacancy, signed_in_user(request))
    chosen = request.POST.get("application")
    if can_open_admin(request.user) and request.user.has_perms([CHANGE, VIEW]) and not (applications or chosen):
        return record_page(request, vacancy)
    rows = [
        (one, ReplyForm(request.POST if str(one.pk) == chosen else None, auto_id=f"id_{one.pk.hex}_%s"))
        for one in applications
    ]
    if request.method == "POST":
        application, form = next(((one, form) for one, form in rows if form.is_bound), (None, ReplyForm()))
        if application is None:
            return closed_form(request, _("This application is no longer available."), back=request.path, form=form)
        if form.is_valid():
            with refusal_in(form):
                by = signed_in_user(request)
                reply_to_application(application=application, text=form.cleaned_data["text"], by=by).report(request)
                return redirect("trainings:job_desk", number)
    status = REFUSED if request.method == "POST" else 200
    return show(request, "vacancy", status=status, vacancy=vacancy, applications=applications, rows=rows)


def record_page(request: HttpRequest, vacancy: Vacancy) -> HttpResponse:
    """What staff see, unless they are the employer and have applications to read."""
    model_admin: Any = admin.site.get_model_admin(Vacancy)
    context = frame(request) | model_admin.record_context(request, vacancy)
    actions: Actions = context["page_actions"]
    return actions.dispatch() or render(request, "admin/change_form.html", context, status=actions.status)


def applications_to(vacancy: Vacancy, user: User) -> list[Application]:
    """What this person may read, one for each applicant.

    ``parts`` holds it and its additions, oldest first; ``courses`` is filled if the latest of them agrees.
    """
    sent = list(Application.objects.visible_to(user).filter(vacancy=vacancy).select_related("file"))
    found = {one.pk: one for one in sent if one.addition_to_id is None}
    for one in found.values():
        one.parts = []
    for part in reversed(sent):
        found[part.addition_to_id or part.pk].parts.append(part)
    courses = courses_of({one.contact for one in found.values() if one.parts[-1].shows_courses})
    for one in found.values():
        one.courses = courses.get(one.contact, [])
    prefetch_related_objects(list(found.values()), Prefetch("replies", ApplicationReply.objects.select_related("by")))
    return list(found.values())


@require_POST
@for_posters
def job_prolong(request: HttpRequest, number: int) -> HttpResponse:
    with refusal_told(request):
        prolong(request, own_vacancy(request, number))
    return redirect("trainings:job_desk", number)


def prolong(request: HttpRequest, vacancy: Vacancy) -> None:
    _vacancy, outcome = services.prolong_and_tell(vacancy=vacancy, by=signed_in_user(request))
    messages.success(request, _("The vacancy has been extended by 30 days."))
    report(request, outcome)


@read_or_write
@for_posters
def job_close(request: HttpRequest, number: int) -> HttpResponse:
    """Record or correct the outcome. Applicants who completed a course can be ticked."""
    vacancy = own_vacancy(request, number)
    applied = [one for one in applications_to(vacancy, signed_in_user(request)) if one.courses]
    graduates = [(str(one.pk), f"{one.full_name}: {_(', ').join(one.courses)}") for one in applied]
    known: dict[str, Any] = {"taken_on": vacancy.taken_on, "from_course": vacancy.from_course}
    known["closed_on"] = vacancy.closed_on or today()
    known["people"] = [str(one.pk) for one in applied if one.is_taken_on]

    def close(**figures: Any) -> None:
        _vacancy, outcome = services.close_and_tell(vacancy=vacancy, by=signed_in_user(request), **figures)
        messages.success(request, _("Thank you. The vacancy is closed and your figures have been recorded."))
        report(request, outcome)

    return confirm_step(
        request,
        title=_("Did you hire anyone?"),
        subject=vacancy,
        consequences=[_("The cluster adds up these figures across all firms and treats them as self-reported.")],
        form_class=partial(OutcomeForm, graduates=graduates, initial=known),
        button=_("Close vacancy") if vacancy.state == Vacancy.State.OPEN else _("Save"),
        perform=close,
        back=reverse("trainings:job_desk", args=[number]),
        template=PORTAL_PAGE,
        context={"room": "trainings"},
    )


@read_or_write
@for_posters
def job_reopen(request: HttpRequest, number: int) -> HttpResponse:
    vacancy = own_vacancy(request, number)
    user = signed_in_user(request)
    return confirm_step(
        request,
        model=Vacancy,
        title=_("Reopen the vacancy"),
        subject=vacancy,
        consequences=[_("The recorded hires are cleared, and the applications are active again. The deadline stays.")],
        check=lambda: services.check_reopening(vacancy),
        perform=lambda why: report(request, services.reopen_vacancy(vacancy=vacancy, why=why, by=user)),
        back=reverse("trainings:job_desk", args=[number]),
        done=_("The vacancy was reopened."),
        template=PORTAL_PAGE,
        context={"room": "trainings"},
    )


def show(request: HttpRequest, name: str, *, status: int = 200, **context: Any) -> HttpResponse:
    return render(request, f"trainings/jobs/mine/{name}.html", {"room": "trainings"} | context, status=status)
