"""Meetings and their minutes: the list, the page, the PDF, the calendars."""

from textwrap import wrap

from django.core.paginator import Paginator
from django.db.models import Count, Exists, OuterRef
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils.module_loading import import_string
from django.views.decorators.http import require_safe

from core import cluster_settings
from core.cache.caching import public_page
from council.documents.pdf import minutes_pdf
from council.domain.calendar import public_calendar, public_meetings
from council.domain.minutes.reading import day_of, read_minutes
from council.domain.minutes.shown import minutes_words
from council.models import ActionItem, AgendaItem, Decision, Meeting, MeetingFile
from documents.responses import word_response
from persian.digits import to_latin
from persian.jalali import today

PER_PAGE = 25


@require_safe
@public_page
def meeting_list(request):
    """The meetings that this reader may know of, newest first. Three queries and the frame's one."""
    meetings = Meeting.objects.visible_to(request.user).select_related("year", "source").order_by("-held_on", "-pk")
    page = Paginator(meetings, PER_PAGE).get_page(request.GET.get("page"))
    adopted = Decision.objects.adopted().filter(agenda_item__meeting__in=list(page)).order_by()
    counts = dict(adopted.values_list("agenda_item__meeting").annotate(Count("pk")))
    for meeting in page:
        meeting.adopted = counts.get(meeting.pk, 0)
    return render(request, "council/meeting_list.html", {"room": "council", "page": page, "today": today()})


@require_safe
@public_page
def meeting_detail(request, slug):
    """The minutes once they are published; before that the day, the place and the state."""
    meeting = find_meeting(request.user, slug)
    context = {
        "room": "council",
        "meeting": meeting,
        "is_reported": meeting.source_id is not None,
        "shows_minutes": shows_minutes(meeting, request.user),
        "may_open_papers": request.user.has_perm("council.view_invitation"),
        "paper_decisions": paper_decisions(meeting, request.user),
    }
    if context["shows_minutes"]:
        reading = read_minutes(meeting, request.user)
        words = minutes_words(reading)
        adopted = sum(one["is_in_force"] for item in words["agenda"] for one in item["decisions"])
        context |= words | {
            "adopted": adopted + len(context["paper_decisions"]),
            "turnout": reading.document["quorum"] if words["quorum"] else None,
            "has_files": not meeting.source_id and meeting.state != Meeting.State.CANCELLED,
            "frozen": reading.frozen,
            "hash_parts": wrap(reading.frozen.sha256, 8) if reading.frozen else [],
            "is_draft": reading.is_draft,
            "action_items": as_of_today(words["action_items"], reading, request.user),
            "kept": kept_files(meeting, request.user),
            "statements": list(meeting.source.statements.all()) if meeting.source else [],
        }
    return render(request, "council/meeting_detail.html", context)


def paper_decisions(meeting, user):
    """Decisions of the meeting's date that were entered from paper. No query for a meeting after the day of setup."""
    set_up_on = getattr(cluster_settings.cluster(), "set_up_on", None)
    if set_up_on is None or meeting.held_on > set_up_on or meeting.state == Meeting.State.CANCELLED:
        return []
    rows = Decision.objects.visible_to(user).adopted().without_corrections().for_rows()
    return list(rows.filter(adopted_on=meeting.held_on, paper_minutes__isnull=False).order_by("pk"))


def kept_files(meeting, user):
    """What this reader may open: papers by their hash, as the minutes name them, and the signed scans. One query."""
    rows = MeetingFile.objects.visible_to(user).filter(meeting=meeting).select_related("file").order_by("pk")
    scans = [row.file for row in rows if row.kind == MeetingFile.Kind.SCAN]
    return {"papers": {row.file.sha256: row.file_id for row in rows}, "scans": scans}


def find_meeting(user, slug):
    """The meeting at ``1403-01``, or 404 in the reader's language."""
    year, number = to_latin(slug).split("-")
    meetings = Meeting.objects.visible_to(user).select_related("year", "source", "presider__institution")
    moved = AgendaItem.objects.filter(meeting=OuterRef("pk"), thread__isnull=False)
    return get_object_or_404(meetings.annotate(has_threads=Exists(moved)), year__year=int(year), number=int(number))


def shows_minutes(meeting, user):
    """Published minutes are everybody's; before that they are a draft for those who read drafts."""
    return meeting.state == Meeting.State.PUBLISHED or user.has_perm("council.view_meeting")


def as_of_today(items, reading, user):
    """The action items of the minutes with their state of today; the minutes say only how it stood then. One query."""
    if not items:
        return []
    rows = ActionItem.objects.visible_to(user).filter(meeting=reading.meeting).only("number", "state")
    states = {row.number: row for row in rows}
    due = {row["number"]: day_of(row["due_on"]) for row in reading.document["action_items"]}
    return [
        item | {"today": states[item["number"]], "due_on": due[item["number"]]}
        for item in items
        if item["number"] in states
    ]


@require_safe
@public_page
def minutes_file(request, slug):
    """The minutes as PDF, as far as this reader may read them."""
    reading = readable_minutes(request.user, slug)
    response = HttpResponse(minutes_pdf(reading), content_type="application/pdf")
    response.headers["Content-Disposition"] = f'inline; filename="minutes-{reading.meeting.key}.pdf"'
    return response


@require_safe
@public_page
def minutes_word_file(request, slug):
    """The same for a word processor, as a copy to edit."""
    reading = readable_minutes(request.user, slug)
    minutes_word = import_string("council.documents.minutes_word.minutes_word")  # slow to import, seldom needed
    return word_response(minutes_word(reading), f"minutes-{reading.meeting.key}")


def readable_minutes(user, slug):
    """404 for who may not read them, and for a meeting that a source reports: that one stands on its source."""
    meeting = find_meeting(user, slug)
    if meeting.source_id or not shows_minutes(meeting, user) or meeting.state == Meeting.State.CANCELLED:
        raise Http404
    return read_minutes(meeting, user)


@require_safe
@public_page
def meeting_calendar(request, slug):
    """One meeting for a calendar; a draft or a cancelled one has no entry."""
    year, number = to_latin(slug).split("-")
    meetings = public_meetings(request.user).filter(year__year=int(year), number=int(number))
    if not meetings:
        raise Http404
    return calendar_response(public_calendar(meetings), f"meeting-{slug}.ics")


@require_safe
@public_page
def all_meetings_calendar(request):
    """Every meeting that is called or took place, to subscribe to. Two queries."""
    return calendar_response(public_calendar(public_meetings(request.user)), "meetings.ics")


def calendar_response(content, name):
    response = HttpResponse(content, content_type="text/calendar; charset=utf-8")
    response.headers["Content-Disposition"] = f'inline; filename="{name}"'
    return response
