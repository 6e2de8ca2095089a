"""Who was there, ticked on a phone. One form; with script each tick is sent by itself (static/js/door.js)."""

from contextlib import suppress

from django.contrib import admin, messages
from django.contrib.auth.decorators import login_required, permission_required
from django.core.exceptions import ValidationError
from django.http import HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from accounts.views.guards.link_pages import link_view
from core.admin.pages import REFUSED, read_or_write
from persian.jalali import today
from trainings.documents.signature import people_of, signature_pdf
from trainings.domain.links import TEACHER
from trainings.domain.register import by_name, current_session
from trainings.domain.roster import Roster, name_text
from trainings.models import Course
from trainings.services.attendance import mark_unmarked, record_attendance

PERMISSION = "trainings.record_attendance"
ON_A_PAGE = 500  # one page works without a connection, so it holds all but the largest courses
MARKS = {"p": True, "a": False, "": None}
REST_MARKS = {"rest-p": True, "rest-a": False}  # these never replace a mark
LETTERS = {mark: letter for letter, mark in MARKS.items()}


def find_session(request, slug, session):
    courses = Course.objects.visible_to(request.user)
    course = get_object_or_404(courses.exclude(state=Course.State.DRAFT), slug=slug)
    found = get_object_or_404(course.sessions, pk=session)
    found.course = course
    return found


@never_cache
@read_or_write
@login_required
@permission_required(PERMISSION, raise_exception=True)
def door_session(request, slug, session):
    found = find_session(request, slug, session)
    context = {"url_key": slug, "session_url": "trainings:door_session", "sheet_url": "trainings:door_list"}
    return attendance_form(request, found, request.user, context)


@require_safe
@link_view(TEACHER)
def teacher_start(request, link):
    """Opens today's session, else the last one held, else the first."""
    course, _version = link.subject
    return redirect("trainings:teacher_session", link.token, current_session(list(course.sessions.all())).pk)


@read_or_write
@link_view(TEACHER)
def teacher_session(request, link, session):
    course, _version = link.subject
    context = {
        "url_key": link.token,
        "session_url": "trainings:teacher_session",
        "sheet_url": "trainings:teacher_sheet",
    }
    # Staff who open the teacher's link still mark in their own name.
    by = request.user if request.user.has_perm(PERMISSION) else None
    return attendance_form(request, get_object_or_404(course.sessions, pk=session), by, context | {"is_teacher": True})


@require_safe
@link_view(TEACHER)
def teacher_sheet(request, link, session):
    course, _version = link.subject
    return sheet_response(get_object_or_404(course.sessions, pk=session), names_only=True)


def attendance_form(request, session, by, context):
    """POST takes marks of the form, or of the script, which asks for JSON. ``by`` is None for the teacher."""
    if request.method == "POST" and request.headers.get("Accept") == "application/json":
        return JsonResponse(take_script(session, request.POST, by))
    refusal = None
    if request.method == "POST":
        refusal = take_form(request, session, by)
        if refusal is None:
            return redirect(request.get_full_path())
    rows, course = by_name(rows_of(session)), session.course
    roster = Roster(rows, request.GET, size=ON_A_PAGE, text=name_text)
    recorded = sum(row.mark != "" for row in rows)
    context |= {} if context.get("is_teacher") else admin.site.each_context(request)
    context |= {
        "title": _("Attendance"),
        "session": session,
        "sessions": course.sessions.all(),
        "course": course,
        "rows": rows,
        "roster": roster,
        "recorded": recorded,
        "recorded_elsewhere": recorded - sum(row.mark != "" for row in roster.page),
        "unmarked": sum(row.mark == "" for row in roster.page),
        "is_early": session.day > today(),
        "may_mark": course.is_open and session.day <= today(),
        "refusal": refusal,
    }
    return render(request, "trainings/attendance.html", context, status=200 if refusal is None else REFUSED)


@require_safe
@login_required
@permission_required(PERMISSION, raise_exception=True)
def door_list(request, slug, session):
    """The list to sign, as PDF."""
    return sheet_response(find_session(request, slug, session), names_only=False)


def sheet_response(session, *, names_only):
    response = HttpResponse(signature_pdf(session, names_only=names_only), content_type="application/pdf")
    response.headers["Content-Disposition"] = f'inline; filename="{session.course.slug}-{session.day:%Y-%m-%d}.pdf"'
    return response


def rows_of(session):
    """The people with their mark in this session, as the form says it. Two queries."""
    marks = dict(session.attendances.values_list("enrolment_id", "is_present"))
    for row in people_of(session.course):
        row.mark = LETTERS[marks.get(row.pk)]
        yield row


def sent_marks(data, letters=MARKS):
    """``m-17=p`` → {17: True}; what is no mark is left out."""
    found = {}
    for name, letter in data.items():
        key = name.removeprefix("m-")
        if name.startswith("m-") and key.isascii() and key.isdecimal() and len(key) < 19 and letter in letters:
            found[int(key)] = letters[letter]
    return found


def take_script(session, data, by):
    """Each row's mark as it is stored now, or why it was refused."""
    answer = take_each(session, sent_marks(data), by)
    if rest := sent_marks(data, REST_MARKS):
        more = take_each(session, rest, by, mark_unmarked)
        return {name: answer[name] | more[name] for name in answer}
    return answer


def take_each(session, marks, by, record=record_attendance):
    """All at once, else one by one, so that one that is refused holds up no other: what was kept, and why not."""

    def save(some):
        stored = record(session=session, marks=some, by=by, by_teacher=by is None) or some
        return {key: LETTERS[mark] for key, mark in stored.items()}

    with suppress(ValidationError):
        return {"saved": save(marks), "refused": {}}
    saved, refused = {}, {}
    for key, mark in marks.items():
        try:
            saved |= save({key: mark})
        except ValidationError as refusal:
            refused[key] = " ".join(refusal.messages)
    return {"saved": saved, "refused": refused}


def take_form(request, session, by):
    """What was changed on the page, and one mark for those on it who have none. None when it is kept."""
    rest = {"present": True, "absent": False}.get(request.POST.get("rest"))
    marks = {key: mark for key, mark in sent_marks(request.POST).items() if is_changed(request.POST, key, mark)}
    if rest is not None:
        rows = [row for row in rows_of(session) if f"was-{row.pk}" in request.POST]
        marks |= {row.pk: rest for row in rows if marks.get(row.pk, MARKS[row.mark]) is None}
    try:
        record_attendance(session=session, marks=marks, by=by, by_teacher=by is None)
    except ValidationError as refusal:
        return " ".join(refusal.messages)
    messages.success(request, _("Attendance saved."))
    return None


def is_changed(data, key, mark):
    """Whether the page showed another mark; what somebody else ticked in the meantime is left alone."""
    return data.get(f"was-{key}", "") != LETTERS[mark]
