"""A course's Attendance and Details tabs, and the page that corrects a result."""

from typing import Any

from django import forms
from django.contrib import admin, messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from accounts.current_user import signed_in_user
from core.admin.pages import REFUSED, for_who_may
from core.forms.errors import refusal_in, refusal_told
from persian.digits import localised
from persian.forms import NormalisedCharField
from persian.jalali import format_day
from post.outcome import NOT_SENT, if_sent
from trainings.admin.forms import TeacherForm
from trainings.admin.overview import CORRECT, course_context
from trainings.models import Course, CourseSession
from trainings.services.results import correct_result
from trainings.services.teachers import send_teacher_link, set_teacher_contact, teacher_url

SHARE = ["trainings.change_course", "trainings.record_attendance"]


@for_who_may("trainings.view_enrolment")
def course_attendance(request: HttpRequest, pk: int) -> HttpResponse:
    """The register. POST sends the teacher's link, or changes the contact that it is tied to."""
    course = get_object_or_404(Course.objects.visible_to(request.user), pk=pk)
    may_share, act = request.user.has_perms(SHARE), request.POST.get("act")
    if request.method == "POST" and not may_share:
        raise PermissionDenied
    form = TeacherForm(request.POST if act == "contact" else None, initial={"teacher_contact": course.teacher_contact})
    if act == "send":
        with refusal_told(request):
            send_teacher_link(course=course)
            messages.success(request, if_sent(_("The link is on its way to the teacher."), NOT_SENT))
    elif form.is_valid() and course.is_open:
        set_teacher_contact(course=course, contact=form.cleaned_data["teacher_contact"], by=signed_in_user(request))
    if request.method == "POST" and not form.errors:
        return redirect(request.path)
    context = course_context(request, course, "attendance")
    if may_share and course.is_open:
        context |= {"teacher_form": form, "teacher_url": teacher_url(course)}
    return render(request, "admin/trainings/course/attendance.html", context, status=REFUSED if form.errors else 200)


@require_safe
@for_who_may("trainings.view_enrolment")
def course_details(request: HttpRequest, pk: int) -> HttpResponse:
    course = get_object_or_404(Course.objects.visible_to(request.user).select_related("provider", "plan"), pk=pk)
    return render(request, "admin/trainings/course/details.html", course_context(request, course, "details"))


class CorrectionForm(forms.Form):
    hides_optional = True

    attended = forms.TypedMultipleChoiceField(
        label=_("Sessions attended"), coerce=int, required=False, widget=forms.CheckboxSelectMultiple
    )
    why = NormalisedCharField(label=_("Reason (saved in the audit log)"), max_length=300)

    def __init__(self, data: Any, sessions: list[CourseSession], attended: list[int]) -> None:
        super().__init__(data, initial={"attended": attended})
        field: Any = self.fields["attended"]
        field.choices = [
            (one.pk, localised(f"{format_day(one.day, 'full')} · {one.starts_at:%H:%M}")) for one in sessions
        ]


@for_who_may(CORRECT)
def course_result(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    course = get_object_or_404(Course.objects.visible_to(request.user), pk=pk, state=Course.State.CLOSED)
    enrolment, sessions = get_object_or_404(course.enrolments, number=number), list(course.sessions.all())
    attended = list(enrolment.attendances.filter(is_present=True).values_list("session", flat=True))
    form = CorrectionForm(request.POST if request.method == "POST" else None, sessions, attended)
    if form.is_valid():
        with refusal_in(form):
            data, by = form.cleaned_data, signed_in_user(request)
            row = correct_result(enrolment=enrolment, attended=set(data["attended"]), why=data["why"], by=by)
            text = _("The result of %(person)s is “%(result)s”.")
            messages.success(request, text % {"person": row.learner, "result": row.get_state_display()})
            return redirect("admin:trainings_course_attendance", course.pk)
    context = admin.site.each_context(request) | {
        "opts": Course._meta,
        "title": _("Correct the result"),
        "course": course,
        "enrolment": enrolment,
        "form": form,
        "sessions": sessions,
        "needed": course.sessions_needed(len(sessions)),
    }
    return render(request, "admin/trainings/course/result.html", context, status=REFUSED if form.errors else 200)
