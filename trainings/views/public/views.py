"""The public courses: the list, the page of each, and the same for readers of feeds, for calendars and for machines.

``course_panels.register(order, panel)`` in ``AppConfig.ready()`` adds to the page of a course.
"""

from django.contrib.auth.models import AnonymousUser
from django.core.paginator import Paginator
from django.http import Http404
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.utils.safestring import mark_safe
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_safe

from actionplans.models import ActionPlan
from core.cache.caching import public_page
from council.documents.linked_data import linked_data
from council.domain.addresses import absolute
from council.domain.calendar import calendar
from council.registries.panels import Panels
from council.views.public.feeds import ClusterFeed
from council.views.public.meetings import calendar_response
from members.domain.capability_tree import read_tree
from members.models import Firm
from persian.cities import city_name
from persian.jalali import day_and_month, format_day, today
from trainings.domain.entries import entry_of
from trainings.domain.sections import of_section
from trainings.domain.standing import stand
from trainings.models import Course, CourseSession
from trainings.views.public.catalogue import asked_of, find, lists, read_sections

MODES = {(True, False): "Onsite", (True, True): "Blended"}


def course_data(course, sessions):
    """JSON-LD, safe inside a script element."""
    return linked_data(
        {
            "@type": "Course",
            "@id": absolute("trainings:course_detail", course.slug),
            "name": course.title,
            "alternateName": course.title_en,
            "description": course.shown_summary,
            "educationalLevel": course.level,
            "provider": {
                "@type": "Organization",
                "name": str(course.provider),
                "url": absolute("council:institution_detail", course.provider.key),
            },
            "offers": {
                "@type": "Offer",
                "category": "Paid" if course.fee else "Free",
                "price": course.fee,
                "priceCurrency": "IRR",
            },
            "hasCourseInstance": instance(course, sessions) if course.starts_on else None,
        }
    )


def workload(course):
    """Its length as an ISO 8601 duration."""
    hours, minutes = divmod(course.stated_minutes, 60)
    return f"PT{hours}H{minutes}M" if minutes else f"PT{hours}H"


def instance(course, sessions):
    """The time that the course is held; a CourseInstance is an Event."""
    facts = {
        "@type": "CourseInstance",
        "name": str(course),
        "courseMode": MODES.get((bool(course.place), bool(course.online_link)), "Online"),
        "courseWorkload": workload(course),
        "startDate": course.starts_on.isoformat(),
        "endDate": course.ends_on.isoformat(),
        "eventStatus": f"https://schema.org/Event{'Cancelled' if course.is_cancelled else 'Scheduled'}",
        "location": place(course.shown_place, city_name(course.city)) if course.place else None,
        "instructor": {"@type": "Person", "name": course.teacher} if course.teacher else None,
        "maximumAttendeeCapacity": None if course.has_only_span else course.seats,
        "subEvent": [event(course, session) for session in sessions],
    }
    return {name: value for name, value in facts.items() if value}


def event(course, session):
    """Never the address of an online class."""
    return {
        "@type": "Event",
        "name": session.shown_subject or str(course),
        "startDate": session.begins.isoformat(),
        "endDate": session.ends.isoformat(),
    }


def place(name, city):
    return {"@type": "Place", "name": name, "address": city or name}


SHOWN = 5

course_panels = Panels()


def institution_courses(institution, user):
    """The newest courses that it holds, with the way to all of them. One query."""
    rows = Course.objects.visible_to(user).filter(provider=institution).exclude(state=Course.State.DRAFT)
    newest = rows.order_by("-starts_on", "-pk").values("pk")[: SHOWN + 1]  # places are counted for these only
    courses = Course.objects.filter(pk__in=newest).with_free(timezone.now()).order_by("-starts_on", "-pk")
    courses = stand(courses, today())
    if not courses:
        return None
    context = {"courses": courses[:SHOWN], "has_more": len(courses) > SHOWN, "key": institution.key}
    return {"template": "trainings/institution_courses.html", "context": context}


PER_PAGE = 20


@require_safe
@public_page
def course_list(request):
    """Announced courses that match, twenty a page.

    Five queries, for ten courses or 10,000.
    """
    asked, courses = asked_of(request.GET), announced(request.user)
    sections = read_sections(asked)
    if asked.section:
        section = next(row for row in sections if str(row.order) == asked.section)
        courses = of_section(courses, section, read_tree()[0])
    keys, counts = find(asked, courses, today())
    page = Paginator(keys, PER_PAGE).get_page(request.GET.get("page"))
    shown = read_courses(page.object_list)
    context = {
        "room": "trainings",
        "page": page,
        "courses": shown,
        "open_courses": [course for course in shown if course.standing.is_open],
        "other_courses": [course for course in shown if not course.standing.is_open and not course.standing.is_past],
        "past_courses": [course for course in shown if course.standing.is_past],
        "is_past_shown": bool(asked.chosen) or page.has_previous(),
        "asked": asked,
        "query": asked.query,
        "is_filtered": bool(asked.chosen),
        "lists": lists(asked, counts, sections),
        "open_count": counts["open"]["1"],
    }
    return render(request, "trainings/course_list.html", context)


def announced(user):
    """Every course that was announced, also for those who may see drafts: they have their desk."""
    return Course.objects.visible_to(user).exclude(state=Course.State.DRAFT)


def read_courses(keys):
    """These courses in this order, each with its standing. One query."""
    rows = Course.objects.filter(pk__in=keys).with_free(timezone.now()).select_related("provider")
    by_key = {course.pk: course for course in stand(rows, today())}
    return [by_key[key] for key in keys if key in by_key]


@require_safe
@public_page
def course_detail(request, slug):
    """What one can know of a course before enrolling. Four queries, those of its panels, and the frame's one."""
    rows = Course.objects.visible_to(request.user).with_free(timezone.now()).select_related("provider")
    [course] = stand([get_object_or_404(rows, slug=slug)], today())
    sessions = list(course.sessions.all())
    plans = ActionPlan.objects.visible_to(request.user).filter(pk=course.plan_id).select_related("year")
    context = {
        "room": "trainings",
        "course": course,
        "sessions": sessions,
        "sections": list(course.sections.all()),
        "tiles": [(session, *day_and_month(session.day)) for session in sessions],
        "needed": course.sessions_needed(len(sessions)),
        "taken": course.seats - course.free,
        "plan": plans.first() if course.plan_id else None,
        "json_ld": mark_safe(course_data(course, sessions)),  # noqa: S308  (its signs are escaped as JSON)
        "firms": Firm.objects.of(request.user).active() if course.standing.is_open else [],
        "panels": course_panels.of(course, request.user),
    }
    return render(request, "trainings/course_detail.html", context)


NEWEST = 50
TOLD_BY_FEED = (
    "slug", "title", "title_en", "summary", "summary_en", "state", "cancelled_because", "starts_on", "opened_at",
    "changed_at", "provider__name", "provider__name_en",
)  # fmt: skip


class CourseFeed(ClusterFeed):
    """Two queries."""

    name = gettext_lazy("Training courses")
    page, address, key = "trainings:course_list", "trainings:feed", "trainings"

    def items(self):
        newest = Course.objects.visible_to(AnonymousUser()).order_by("-opened_at", "-pk").values("pk")[:NEWEST]
        rows = Course.objects.filter(pk__in=newest).select_related("provider").only(*TOLD_BY_FEED)
        return rows.order_by("-opened_at", "-pk")

    def item_title(self, course):
        return _("Cancelled: %(course)s") % {"course": course} if course.is_cancelled else str(course)

    def item_description(self, course):
        facts = [str(course.provider), format_day(course.starts_on), course.cancelled_because or course.shown_summary]
        return " · ".join(facts)

    def item_link(self, course):
        return absolute("trainings:course_detail", course.slug)

    def key_of(self, course):
        return f"2024:course/{course.slug}"

    def item_pubdate(self, course):
        return course.opened_at

    def item_updateddate(self, course):
        return max(course.opened_at, course.changed_at)


course_feed = require_safe(public_page(CourseFeed()))


@require_safe
@public_page
def all_sessions_calendar(request):
    """Every session from today on, to subscribe to. One query."""
    sessions = CourseSession.objects.filter(day__gte=today(), course__in=Course.objects.visible_to(request.user))
    sessions = sessions.exclude(course__state=Course.State.DRAFT).select_related("course")
    return calendar_response(calendar(map(entry_of, sessions.order_by("day", "starts_at", "pk"))), "courses.ics")


@require_safe
@public_page
def course_calendar(request, slug):
    """The sessions of one course; a draft has no entry. Two queries."""
    course = get_object_or_404(Course.objects.visible_to(request.user), slug=slug)
    if course.state == Course.State.DRAFT:
        raise Http404
    return calendar_response(calendar(map(entry_of, course.sessions.select_related("course"))), f"{slug}.ics")
