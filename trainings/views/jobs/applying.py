"""Apply for a vacancy without an account, verified by a code. Input survives errors."""

import uuid
from typing import Any

from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache

from accounts.domain.current_user import signed_in_user
from accounts.services import confirmed_addresses
from accounts.views.guards import door
from accounts.views.guards.closed_forms import closed_form
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in
from persian.direction import contact
from trainings.models import Application, Vacancy
from trainings.services.address_holders import find_other_applicant
from trainings.services.applications import begin_application, hold_file, send_application, send_code
from trainings.views import throttle
from trainings.views.enrolling.views import uuid_of
from trainings.views.jobs.forms import ApplyForm
from trainings.views.name_question import must_ask

TYPED = ("full_name", "contact", "text", "shows_courses")


@never_cache
@read_or_write
def job_apply(request: HttpRequest, number: int) -> HttpResponse:
    """The response does not reveal whether the address is known."""
    vacancy = get_object_or_404(Vacancy.objects.select_related("firm", "institution"), number=number)
    is_post = request.method == "POST"
    if not vacancy.is_offered:
        if not is_post:
            raise Http404
        reason = _("This vacancy has closed, so nothing was sent.")
        return closed_form(request, reason, back=reverse("trainings:job_list"), form=ApplyForm())
    draft = draft_of(request, vacancy)
    if not is_post:
        form = ApplyForm(initial=typed_before(request, draft), draft=draft)
        is_for_another = bool(draft and draft.confirmed_at and find_other_applicant(draft))
        return show(request, "apply", vacancy, form=form, is_for_another=is_for_another)
    form = ApplyForm(request.POST, request.FILES, draft=draft)
    if form.is_valid():
        with refusal_in(form):
            return begin(request, vacancy, form)
    elif form.cleaned_data.get("upload"):
        form = with_file_held(request, vacancy, form)
    return form_page(request, vacancy, form)


def draft_of(request: HttpRequest, vacancy: Vacancy) -> Application | None:
    """The unsent application that is being changed. Once its address is verified, only the verifier may."""
    key = uuid_of(request.POST.get("draft") or request.GET.get("from"))
    draft = vacancy.applications.filter(pk=key, sent_at=None).select_related("file").first() if key else None
    return draft if draft and draft_is_open(request, draft) else None


def draft_is_open(request: HttpRequest, draft: Application) -> bool:
    return draft.confirmed_at is None or door.is_remembered(request, draft)


def with_file_held(request: HttpRequest, vacancy: Vacancy, form: ApplyForm) -> ApplyForm:
    """A browser does not show a chosen file again, so it is stored while the other fields are corrected."""
    if not throttle.may(request, "upload"):
        form.add_error("upload", _("The file was not saved because the form has other errors. Choose it again."))
        return form
    try:
        draft = hold_file(vacancy=vacancy, upload=form.cleaned_data["upload"])
    except ValidationError as refusal:
        form.add_error("upload", refusal.messages)
        return form
    typed = request.POST.copy()
    typed.pop("drops_file", None)
    return ApplyForm(typed, draft=draft)


def typed_before(request: HttpRequest, draft: Application | None) -> dict[str, Any]:
    """What was typed into an application that is being changed, or what is known of who is signed in."""
    if draft:
        return {name: getattr(draft, name) for name in TYPED}
    if request.user.is_authenticated:
        return {"full_name": request.user.full_name, "contact": request.user.get_username()}
    return {}


def form_page(request: HttpRequest, vacancy: Vacancy, form: ApplyForm) -> HttpResponse:
    return show(request, "apply", vacancy, form=form, status=REFUSED if form.errors else 200)


def begin(request: HttpRequest, vacancy: Vacancy, form: ApplyForm) -> HttpResponse:
    """Start an application. A user who already verified the address needs no code. Raises ValidationError."""
    values = form.cleaned_data
    is_proved = values["contact"] in confirmed_addresses(request.user)
    if not throttle.may(request, "begin", key=values["contact"]):
        return throttle.too_many(request)
    if values["upload"] and not throttle.may(request, "upload"):
        return throttle.too_many(request)
    application = begin_application(
        pk=values["key"],
        vacancy=vacancy,
        upload=values["upload"],
        file=form.retained_file,
        by=signed_in_user(request) if is_proved else None,
        language=get_language() or "fa",
        **{name: values[name] for name in TYPED},
    )
    if is_proved:
        if not find_other_applicant(application):
            send_application(application=application)
        door.remember(request, application)
    return redirect("trainings:job_apply_code", vacancy.number, application.pk)


@never_cache
@read_or_write
def job_apply_code(request: HttpRequest, number: int, pk: uuid.UUID) -> HttpResponse:
    """Entering the code submits the application. The page then confirms it to that browser."""
    rows = Application.objects.select_related("vacancy__firm", "vacancy__institution")
    application = get_object_or_404(rows.exclude(contact=""), pk=pk, vacancy__number=number)
    vacancy = application.vacancy
    is_post = request.method == "POST"
    if application.sent_at:
        is_own = door.is_remembered(request, application)
        return show(request, "applied", vacancy, is_own=is_own, is_addition=application.addition_to_id is not None)
    form = door.CodeForm(request.POST if is_post else None)
    is_proved = application.confirmed_at and door.is_remembered(request, application)
    if not is_post:
        holder = find_other_applicant(application) if is_proved and vacancy.is_offered else ""
        return name_page(request, application, holder) if holder else code_page(request, application, form)
    if request.POST.get("go") == "resend":
        return send_again(request, application)
    if is_proved or door.prove(request, application, form, throttle.may):
        try:
            if not must_ask(request, find_other_applicant(application)):
                send_application(application=application)
            return redirect("trainings:job_apply_code", number, pk)
        except ValidationError as refusal:
            return code_page(request, application, door.CodeForm(), refusals=refusal.messages, status=REFUSED)
    return code_page(request, application, form, status=REFUSED)


def send_again(request: HttpRequest, application: Application) -> HttpResponse:
    """A new code, at most one a minute and ten a day for one address."""
    if not throttle.may(request, "begin", key=application.contact):
        return throttle.too_many(request)
    is_sent = send_code(application=application)
    return redirect(f"{request.path}?sent={'1' if is_sent else '0'}")


def name_page(request: HttpRequest, application: Application, holder: str) -> HttpResponse:
    vacancy = application.vacancy
    form_url = reverse("trainings:job_apply", args=[vacancy.number], query={"from": str(application.pk)})
    return show(request, "apply_name", vacancy, application=application, holder=holder, form_url=form_url)


def code_page(
    request: HttpRequest, application: Application, form: door.CodeForm, *, status: int = 200, **context: Any
) -> HttpResponse:
    context |= {
        "application": application,
        "contact": contact(application.contact),
        "form": form,
        "needs_code": not (application.confirmed_at and door.is_remembered(request, application)),
        "shows_text": not application.vacancy.is_offered and draft_is_open(request, application),
        "sent": request.GET.get("sent", ""),
    }
    return show(request, "apply_code", application.vacancy, status=status, **context)


def show(request: HttpRequest, name: str, vacancy: Vacancy, *, status: int = 200, **context: Any) -> HttpResponse:
    context |= {"room": "trainings", "vacancy": vacancy, "sample": vacancy.is_sample}
    return render(request, f"trainings/jobs/{name}.html", context, status=status)
