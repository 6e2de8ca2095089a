"""Followable offers: requests, courses and jobs."""

import datetime as dt
from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Any

from django.contrib.auth.models import AnonymousUser
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from council.domain.addresses import absolute
from council.models.cluster import in_language
from market.models import Need
from members.domain.capability_tree import line_up, read_tree, section_of
from members.models import Capability
from notices.registries.subjects import Named, News, Subject
from persian.cities import city_name
from persian.jalali import format_day, format_moment, today
from trainings.models import Course, Vacancy
from trainings.models.vacancy import offered_on
from trainings.notifications.jobs import update_prefix

NOBODY = AnonymousUser()
Moment = dt.datetime


def joined(*facts: object) -> str:
    return " · ".join(str(fact) for fact in facts if fact)


# Requests of buyers ------------------------------------------------------------
def new_needs(since: Moment, until: Moment) -> list[Need]:
    """Those that can still be answered, the newest first. At most three queries."""
    rows = Need.objects.visible_to(NOBODY).open_at(timezone.now()).filter(opened_at__gt=since, opened_at__lte=until)
    rows = rows.select_related("institution").prefetch_related("capabilities", "sections")
    return list(rows.order_by("-opened_at", "-pk"))


def news_of_need(need: Any) -> News:
    until = _("Bids due %(deadline)s") % {"deadline": format_moment(need.deadline)}
    url = absolute("market:need_detail", need.number)
    return News(need.opened_at, str(need), joined(need.buyer, until), url, told_as=f"need/{need.pk}/")


def news_of_needs(keys: Collection[str], since: Moment, until: Moment) -> Mapping[str, list[News]]:
    """Keys are capabilities, including their descendants; the empty key means all."""
    needs = new_needs(since, until)
    rows = read_tree()[0] if needs and set(keys) - {""} else {}
    parents = {pk: row.parent_id for pk, row in rows.items()}
    found: dict[str, list[News]] = {key: [] for key in keys}
    for need in needs:
        lines = [line_up(row.pk, parents) for row in need.capabilities.all()] if rows else []
        asked = {"", *(rows[pk].key for line in lines for pk in line)}
        for key in asked & set(keys):
            found[key].append(news_of_need(need))
    return found


def names_of_needs(keys: Collection[str]) -> Mapping[str, Named]:
    page = reverse("market:need_list")
    found = {"": Named(_("Buyer requests"), page)} if "" in keys else {}
    for row in Capability.objects.filter(key__in=set(keys) - {""}):
        title = _("Buyer requests: %(capability)s") % {"capability": in_language(row.name, row.name_en)}
        found[row.key] = Named(title, f"{page}?capability={row.key}")
    return found


# Courses and jobs --------------------------------------------------------------
def revised(since: Moment, until: Moment) -> Q:
    return Q(revised_at__gt=since, revised_at__lte=until)


def with_revision(row: Any, news: News, *, is_offered: bool, title: str, text: str, told_as: str) -> list[News]:
    """The announcement while it holds, and the latest change. ``parts_of`` gives a follower at most one of them."""
    found = [news] if is_offered else []
    return [*found, News(row.revised_at, title, text, news.url, told_as, revises=news.at)] if row.revised_at else found


def within(found: list[News], since: Moment, until: Moment) -> list[News]:
    return [news for news in found if since < news.at <= until]


def new_courses(since: Moment, until: Moment) -> list[Course]:
    """Those that were announced and did not begin yet, changed or were cancelled. At most three queries."""
    is_new = Q(state=Course.State.OPEN, opened_at__gt=since, opened_at__lte=until)
    rows = Course.objects.visible_to(NOBODY).filter(is_new | revised(since, until)).select_related("provider")
    return list(rows.prefetch_related("capabilities", "sections").order_by("-opened_at", "-pk"))


def news_of_course(course: Any) -> list[News]:
    begins = _("from %(day)s") % {"day": format_day(course.starts_on)}
    text = joined(course.provider, course.city and city_name(course.city), begins)
    title = _("Course cancelled: %(course)s") if course.is_cancelled else _("Changed: %(course)s")
    return with_revision(
        course,
        News(course.opened_at, str(course), text, absolute("trainings:course_detail", course.slug)),
        is_offered=course.state == Course.State.OPEN,
        title=title % {"course": course},
        text=course.cancelled_because or text,
        told_as="",
    )


def new_vacancies(since: Moment, until: Moment) -> list[Vacancy]:
    """Those that one can still apply for, and those that changed or closed early. One query."""
    is_new = offered_on(today()) & Q(posted_at__gt=since, posted_at__lte=until)
    rows = Vacancy.objects.filter(is_new | revised(since, until))
    return list(rows.select_related("firm", "institution").order_by("-posted_at", "-pk"))


def news_of_vacancy(vacancy: Vacancy) -> list[News]:
    title = f"{capfirst(vacancy.get_kind_display())}: {vacancy}"
    until = _("Apply by %(day)s") % {"day": format_day(vacancy.last_day)}
    text = joined(vacancy.poster, city_name(vacancy.city), until)
    url = absolute("trainings:job_detail", vacancy.number)
    revision = _("Changed: %(title)s") if vacancy.is_offered else _("No longer available: %(title)s")
    return with_revision(
        vacancy,
        News(vacancy.posted_at, title, text, url, told_as=f"vacancy/{vacancy.pk}/"),
        is_offered=vacancy.is_offered,
        title=revision % {"title": vacancy},
        text=text if vacancy.is_offered else "",
        told_as=update_prefix(vacancy),
    )


# By sector -------------------------------------------------------------------
def news_of_sections(since: Moment, until: Moment) -> Iterable[tuple[int | None, News]]:
    """(sector id, news) pairs. At most eight queries.

    Items without a sector use those of their capabilities, as on the sector's page.
    """
    needs = new_needs(since, until)
    courses = new_courses(since, until)
    vacancies = new_vacancies(since, until)
    rows = read_tree()[0] if needs or courses or vacancies else {}
    made: list[tuple[Any, News]] = [(need, news_of_need(need)) for need in needs]
    made += [(course, news) for course in courses for news in within(news_of_course(course), since, until)]
    for row, news in made:
        chosen = {section.pk for section in row.sections.all()}
        derived = {section_of(capability.pk, rows) for capability in row.capabilities.all()}
        yield from ((key, news) for key in chosen or derived)
    for vacancy in vacancies:
        section = section_of(vacancy.capability_id, rows)
        yield from ((section, news) for news in within(news_of_vacancy(vacancy), since, until))


def whole_list(
    title: Any, page: str, rows: Callable[[Moment, Moment], list[Any]], news: Callable[[Any], list[News]]
) -> Subject:
    """A list that is followed as a whole: ``rows`` that are new in it, and what each is as ``news``."""
    return Subject(
        names=lambda keys: {"": Named(str(title), reverse(page))} if "" in keys else {},
        news=lambda _keys, since, until: {
            "": within([one for row in rows(since, until) for one in news(row)], since, until)
        },
        offered=lambda: [""],
    )


SUBJECTS = {
    "courses": whole_list(gettext_lazy("Training courses"), "trainings:course_list", new_courses, news_of_course),
    "jobs": whole_list(gettext_lazy("Jobs and internships"), "trainings:job_list", new_vacancies, news_of_vacancy),
    "needs": Subject(names=names_of_needs, news=news_of_needs, offered=lambda: [""]),
}
