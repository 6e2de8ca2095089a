"""To which sections of the cluster a need belongs: the chosen ones, else those of the capabilities it asks for."""

from collections.abc import Iterable, Sequence

from django.db.models import Exists, OuterRef, Q, QuerySet

from council.models import Section
from market.models import Need
from members.capability_tree import in_section, section_of
from members.models import Capability


def of_section(needs: QuerySet[Need], section: Section | None, rows: dict[int, Capability]) -> QuerySet[Need]:
    """The needs that belong to the section; all of them for None. No query by itself."""
    if section is None:
        return needs
    asked = Need.capabilities.through.objects.filter(capability_id__in=in_section(section.pk, rows)).values("need_id")
    placed = Exists(Need.sections.through.objects.filter(need=OuterRef("pk")))  # a join would give one row each
    return needs.filter(Q(pk__in=section.needs.values("pk")) | Q(~placed, pk__in=asked))


def sections_of(need: Need, rows: dict[int, Capability], asked: Iterable[Capability]) -> Sequence[Section]:
    """The sections of one need that asks for these capabilities. One query."""
    chosen = need.sections.through.objects.filter(need=need, section=OuterRef("pk"))
    sections = Section.objects.annotate(is_chosen=Exists(chosen))
    derived = {section_of(row.pk, rows) for row in asked}
    named = [section for section in sections if section.is_chosen]
    return named or [section for section in sections if section.pk in derived]
