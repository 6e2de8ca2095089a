"""Filter courses by sector.

A course without sectors is found through its capabilities. That only aids search: its own page names only explicitly
chosen sectors.
"""

from django.db.models import Exists, OuterRef, Q, QuerySet

from council.models import Section
from members.domain.capability_tree import in_section
from members.models import Capability
from trainings.models import Course


def of_section(courses: QuerySet[Course], section: Section, rows: dict[int, Capability]) -> QuerySet[Course]:
    """``rows``: all capabilities, by number. No query by itself."""
    able = in_section(section.pk, rows)
    taught = Course.capabilities.through.objects.filter(capability_id__in=able).values("course_id")
    placed = Exists(Course.sections.through.objects.filter(course=OuterRef("pk")))  # a join would give one row each
    return courses.filter(Q(pk__in=section.courses.values("pk")) | Q(~placed, pk__in=taught))
