"""A request's sectors: the chosen ones, otherwise those of its capabilities."""

from collections.abc import Iterable, Sequence

from django.db.models import Exists, OuterRef, Q, QuerySet

from council.models import Section
from market.models import Need
from members.domain.capability_tree import in_section, section_of
from members.models import Capability


def of_section(needs: QuerySet[Need], section: Section | None, rows: dict[int, Capability]) -> QuerySet[Need]:
    """Filter requests by sector; None leaves them all. Runs no query."""
    if section is None:
        return needs
    asked = Need.capabilities.through.objects.filter(capability_id__in=in_section(section.pk, rows)).values("need_id")
    placed = Exists(Need.sections.through.objects.filter(need=OuterRef("pk")))  # a join would give one row each
    return needs.filter(Q(pk__in=section.needs.values("pk")) | Q(~placed, pk__in=asked))


def sections_of(need: Need, rows: dict[int, Capability], asked: Iterable[Capability]) -> Sequence[Section]:
    """The sectors of a request with these capabilities. One query."""
    chosen = need.sections.through.objects.filter(need=need, section=OuterRef("pk"))
    sections = Section.objects.annotate(is_chosen=Exists(chosen))
    derived = {section_of(row.pk, rows) for row in asked}
    named = [section for section in sections if section.is_chosen]
    return named or [section for section in sections if section.pk in derived]
