"""Queries for a sector's page and for filtering a year's plans by sector."""

from dataclasses import dataclass
from typing import Any

from django.contrib.auth.models import AnonymousUser
from django.db.models import Case, Count, F, Q, QuerySet, When, Window
from django.http import Http404
from django.utils import timezone

from accounts.domain.current_user import AnyUser
from actionplans.models import ActionPlan
from core import modules
from council.models import ProgramYear, Section
from market.domain.findings.reading import by_weight, public_findings
from market.domain.needs.sections import of_section
from market.models import Need
from members.domain.capability_tree import read_tree
from members.models import Capability
from members.views.directory.searching import Asked, Found
from members.views.directory.searching import search as search_firms
from persian.digits import to_latin
from persian.jalali import today
from persian.pairs import in_language
from reports.domain.reading.reading import read_years
from trainings.domain.sections import of_section as courses_of
from trainings.domain.standing import stand
from trainings.models import Course

SHOWN = 3  # of each list
NOBODY = AnonymousUser()


@dataclass(frozen=True)
class SectionPlans:
    """The ids of a year's plans in a sector."""

    name: str
    keys: frozenset[int]


@dataclass(frozen=True)
class Part:
    """The first rows of a list, and how many there are."""

    rows: list[Any]
    count: int


@dataclass(frozen=True)
class SectionRows:
    """Everything that the page of a sector shows; ``plans`` are those of the newest year that has any."""

    section: Section
    firms: Found
    needs: Part
    courses: Part
    plans: Part
    findings: Part
    years: list[ProgramYear]


def asked_section(typed: str, year: ProgramYear) -> SectionPlans | None:
    """The sector in a URL parameter, with its plans; None if empty. Raises Http404 if unknown."""
    order = to_latin(typed[:20])
    if not order:
        return None
    rows = Section.objects.filter(order=order) if order.isascii() and order.isdecimal() else Section.objects.none()
    section = rows.first()
    if section is None:
        raise Http404
    keys = section.plans.filter(year=year).values_list("pk", flat=True)
    return SectionPlans(in_language(section.name, section.name_en), frozenset(keys))


def first_of(rows: QuerySet[Any], shown: int = SHOWN) -> Part:
    """One query."""
    found = list(rows.annotate(how_many=Window(Count("pk")))[:shown])
    return Part(found, found[0].how_many if found else 0)


def read_section(section: Section, *, user: AnyUser) -> SectionRows:
    """Eight queries, whatever the number of rows."""
    capabilities, _children = read_tree()
    needs = of_section(Need.objects.open_at(timezone.now()), section, capabilities)
    findings = public_findings(user).filter(section=section).with_proof().order_by(*by_weight())
    if not modules.is_on("market"):
        needs = needs.none()
        findings = findings.none()
    return SectionRows(
        section=section,
        firms=search_firms(Asked(section=section.pk)),
        needs=first_of(needs.select_related("institution").order_by("deadline", "pk")),
        courses=read_courses(section, capabilities),
        plans=read_plans(section, user),
        findings=first_of(findings),
        years=read_years(user),
    )


def read_courses(section: Section, capabilities: dict[int, Capability]) -> Part:
    """How many were announced, and the next ones, the soonest first. One query."""
    coming = Q(state=Course.State.OPEN, starts_on__gt=today())
    rows = courses_of(Course.objects.visible_to(NOBODY).with_free(timezone.now()), section, capabilities)
    rows = rows.select_related("provider").annotate(rank=Case(When(coming, then=0), default=1))
    part = first_of(rows.order_by("rank", "starts_on", "pk"))
    return Part(stand((course for course in part.rows if course.rank == 0), today()), part.count)


def read_plans(section: Section, user: AnyUser) -> Part:
    """One query."""
    rows = ActionPlan.objects.visible_to(user).filter(sections=section).select_related("year")
    plans = list(rows.order_by(F("year__year").desc(), "number"))
    newest = [plan for plan in plans if plan.year_id == plans[0].year_id]
    return Part(newest, len(newest))
