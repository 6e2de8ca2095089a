"""Admin pages that undo or correct a step of a course, a certificate or a vacancy."""

from functools import partial

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from accounts.domain.current_user import signed_in_user
from accounts.registries.mistakes import confirm_deletion
from core.admin.confirmation import ReasonForm, confirm_step
from core.admin.pages import for_who_may
from trainings.models import Certificate, Course, Enrolment, Vacancy
from trainings.services import certificates, undo, withdrawals
from trainings.services.mistakes import delete_course


class FeeForm(ReasonForm):
    stands = forms.TypedChoiceField(
        label=_("Does the fee stand?"),
        choices=[
            ("yes", _("Yes: the learner attended")),
            ("no", _("No: nothing is owed, and any payment is due back")),
        ],
        coerce=lambda answer: answer == "yes",
        widget=forms.RadioSelect,
    )

    field_order = ["stands"]


class DemotionForm(ReasonForm):
    removes_place = forms.BooleanField(label=_("Also reduce the course by one place"), required=False)


def course_url(pk: int) -> str:
    return reverse("admin:trainings_course_desk", args=[pk])


@for_who_may("trainings.announce_course")
def course_reopen(request: HttpRequest, pk: int) -> HttpResponse:
    course = get_object_or_404(Course.objects.visible_to(request.user), pk=pk)
    return confirm_step(
        request,
        model=Course,
        title=_("Reopen the course"),
        subject=course,
        consequences=[
            _("Its details, people and attendance can be changed again. It has no results until you end it again."),
            _("Issued certificates stay valid. Feedback and final reports stay as they are."),
            _("For a new teacher’s link, enter the teacher’s contact again."),
        ],
        check=partial(undo.check_reopening, course),
        perform=lambda why: undo.reopen_course(course=course, why=why, by=signed_in_user(request)).report(request),
        back=course_url(pk),
        done=_("The course was reopened."),
    )


@for_who_may("trainings.delete_course")
def course_mistake(request: HttpRequest, pk: int) -> HttpResponse:
    course = get_object_or_404(Course.objects.visible_to(request.user), pk=pk)
    return confirm_deletion(
        request,
        course,
        back=course_url(pk),
        success_url=reverse("admin:trainings_course_changelist"),
        perform=partial(delete_course, course=course, by=signed_in_user(request)),
    )


@for_who_may("trainings.enrol_learner")
def course_fee(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    enrolment = get_object_or_404(Enrolment, course=pk, number=number)
    return confirm_step(
        request,
        model=Course,
        title=_("Fee after a withdrawal"),
        subject=enrolment,
        consequences=[_("A learner who attended a session owes the whole fee. You can change this answer later.")],
        form_class=FeeForm,
        button=_("Save"),
        check=partial(withdrawals.check_fee_choice, enrolment),
        perform=partial(withdrawals.decide_fee, enrolment=enrolment, by=signed_in_user(request)),
        back=course_url(pk),
        done=_("Saved."),
    )


@for_who_may("trainings.enrol_learner")
def course_demote(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    enrolment = get_object_or_404(Enrolment, course=pk, number=number)
    return confirm_step(
        request,
        model=Course,
        title=_("Move to the waiting list"),
        subject=enrolment,
        consequences=[
            _("The learner keeps their queue number and payments."),
            _("Until the course starts, a free place is offered to the first in line."),
        ],
        form_class=DemotionForm,
        check=partial(withdrawals.check_demotion, enrolment),
        perform=partial(withdrawals.demote, enrolment=enrolment, by=signed_in_user(request)),
        back=course_url(pk),
        done=_("Saved."),
    )


@for_who_may("trainings.revoke_certificate")
def certificate_reinstate(request: HttpRequest, pk: int) -> HttpResponse:
    certificate = get_object_or_404(Certificate, pk=pk)
    return confirm_step(
        request,
        model=Certificate,
        title=_("Reinstate the certificate"),
        subject=certificate.enrolment,
        consequences=[_("The printed certificate and its code are valid again.")],
        check=partial(certificates.check_reinstating, certificate),
        perform=partial(certificates.reinstate_certificate, certificate=certificate, by=request.user),
        back=reverse("admin:trainings_course_certificates", args=[certificate.enrolment.course_id]),
        done=_("The printed certificate and its code are valid again."),
    )


@for_who_may("trainings.revoke_certificate")
def certificate_replace(request: HttpRequest, pk: int) -> HttpResponse:
    certificate = get_object_or_404(Certificate, pk=pk)
    name = certificate.enrolment.learner.full_name
    return confirm_step(
        request,
        model=Certificate,
        title=_("Issue a new certificate"),
        subject=certificate.enrolment,
        consequences=[
            _("The earlier one was revoked. Reason: %(why)s") % {"why": certificate.revoked_because},
            _("The new one is in the name “%(name)s” and has a new code. The old code stays revoked.") % {"name": name},
        ],
        check=partial(certificates.check_replacing, certificate),
        form_class=forms.Form,
        perform=partial(certificates.replace_certificate, certificate=certificate, by=request.user),
        back=reverse("admin:trainings_course_certificates", args=[certificate.enrolment.course_id]),
        done=_("The new certificate was issued."),
    )


@for_who_may("trainings.change_vacancy")
def vacancy_mistake(request: HttpRequest, pk: int) -> HttpResponse:
    vacancy = get_object_or_404(Vacancy, pk=pk)
    back = reverse("trainings:job_desk", args=[vacancy.number])
    return confirm_deletion(request, vacancy, back=back, success_url=reverse("admin:trainings_vacancy_changelist"))
