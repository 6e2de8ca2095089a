"""Add an institution or a sector of which only the name is known."""

from django.db.models import Max

from core.db.numbering import insert_with_unique
from core.db.slugs import free_slug
from council.models import Institution, Section


def add_institution(name: str) -> Institution:
    row = Institution(name=name, kind=Institution.Kind.OTHER, is_typed=True)
    insert_with_unique(row, "key", lambda: free_slug(row, "key", ["name"]))
    return row


def add_sector(name: str) -> Section:
    row = Section(name=name)
    insert_with_unique(row, "order", lambda: (Section.objects.aggregate(last=Max("order"))["last"] or 0) + 1)
    return row
