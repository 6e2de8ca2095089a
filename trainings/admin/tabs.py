"""A course's Attendance and Details tabs, and the page that corrects a result."""

from functools import partial
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from accounts.domain.current_user import signed_in_user
from core.admin.actions import Action, Actions
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from core.forms.reasons import reason_field
from persian.digits import localised
from persian.jalali import format_day
from post.outcome import can_reach
from trainings.admin.forms import TeacherForm
from trainings.admin.overview import CORRECT, course_context
from trainings.domain.roster import Roster
from trainings.models import Course, CourseSession
from trainings.services.results import check_correctable, correct_result
from trainings.services.teachers import send_teacher_link, set_teacher_contact, teacher_url

SHARE = ["trainings.change_course", "trainings.record_attendance"]


@for_who_may("trainings.view_enrolment")
def course_attendance(request: HttpRequest, pk: int) -> HttpResponse:
    """The register. POST sends the teacher's link, or changes the contact that it is tied to."""
    course = get_object_or_404(Course.objects.visible_to(request.user), pk=pk)

    def change_contact(teacher_contact: str) -> None:
        if course.is_open:
            set_teacher_contact(course=course, contact=teacher_contact, by=signed_in_user(request))

    takes_attendance = course.is_open and not course.has_only_span
    action = partial(Action, permission=SHARE, is_offered=takes_attendance, in_menu=False)
    is_reachable = can_reach(course.teacher_contact)
    send = action(
        "send",
        _("Send by email") if "@" in course.teacher_contact else _("Send by SMS"),
        perform=partial(send_teacher_link, course=course),
        is_offered=takes_attendance and is_reachable,
        done=_("The link is on its way to the teacher.") if is_reachable else _("No message was sent."),
    )
    contact = action(
        "contact",
        _("Change contact") if course.teacher_contact else _("Add the teacher’s contact"),
        consequences=[_("Changing it revokes the current link.")],
        form_class=partial(TeacherForm, initial={"teacher_contact": course.teacher_contact}),
        perform=change_contact,
    )
    actions = Actions(request, [send, contact])
    if response := actions.dispatch():
        return response
    context = course_context(request, course, "attendance")
    context |= {"page_actions": actions, "teacher_url": teacher_url(course) if actions.offered else ""}
    context["roster"] = Roster(context["register"].enrolled, request.GET)
    return render(request, "admin/trainings/course/attendance.html", context, status=actions.status)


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
    why = reason_field(max_length=300)

    def __init__(self, sessions: list[CourseSession], **kwargs: Any) -> None:
        super().__init__(**kwargs)
        field: Any = self.fields["attended"]
        field.choices = [
            (one.pk, localised(f"{format_day(one.day, 'full')} · {one.starts_at:%H:%M}")) for one in sessions
        ]


@for_who_may(CORRECT)
def course_result(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    course = get_object_or_404(Course.objects.visible_to(request.user), pk=pk, state=Course.State.CLOSED)
    enrolment = get_object_or_404(course.enrolments, number=number)
    sessions = list(course.sessions.all())
    counts = {"needed": localised(course.sessions_needed(len(sessions))), "all": localised(len(sessions))}
    consequences = [
        _("A certificate needs %(needed)s of %(all)s sessions.") % counts,
        _("The learner’s certificate is issued, replaced or revoked to match. Published annual reports do not change."),
    ]
    if enrolment.state in enrolment.OVER:
        consequences += [_("This person had no place. Recording their attendance gives them one, and any fee applies.")]
    by = signed_in_user(request)
    done = _("The result of %(person)s is “%(result)s”.")
    return confirm_step(
        request,
        model=Course,
        title=_("Correct the result"),
        subject=f"{enrolment} ({enrolment.get_state_display()})",
        consequences=consequences,
        check=partial(check_correctable, course),
        form_class=partial(CorrectionForm, sessions),
        initial={"attended": list(enrolment.attendances.filter(is_present=True).values_list("session", flat=True))},
        perform=lambda attended, why: correct_result(enrolment=enrolment, attended=set(attended), why=why, by=by),
        back=reverse("admin:trainings_course_attendance", args=[pk]),
        done=lambda row: done % {"person": row.learner, "result": row.get_state_display()},
    )
