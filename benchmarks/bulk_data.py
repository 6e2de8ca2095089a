"""Bulk rows and memory readings for the benchmarks of long lists."""

import os
from pathlib import Path

from django.db import connection
from django.utils import timezone

from members.models import DirectoryEntry, Firm
from persian.jalali import year_bounds

START = year_bounds(1403)[0]


def add_firms(numbers: range) -> None:
    """Listed firms as the directory holds them; codes and slugs that no two share."""
    firms = Firm.objects.bulk_create(
        Firm(
            name=f"شرکت {number}", slug=f"firm-{number:06d}", tracking_code=f"B{number:08d}", legal_kind="company",
            national_id=f"{number:011d}", city="اهواز", size="small", state="active", applied_at=timezone.now(),
            active_since=START,
        )
        for number in numbers
    )  # fmt: skip
    DirectoryEntry.objects.bulk_create(
        DirectoryEntry(
            firm=row,
            slug=row.slug,
            name=row.name,
            city=row.city,
            size=row.size,
            member_since=START,
            sort_text_en=str(row.pk),
        )
        for row in firms
    )


def analyse() -> None:
    with connection.cursor() as cursor:
        cursor.execute("ANALYZE")


def resident() -> float:
    """Megabytes in memory now. The peak that the system keeps is no use: a new process is born with its parent's."""
    pages = int(Path("/proc/self/statm").read_text(encoding="ascii").split()[1])
    return pages * os.sysconf("SC_PAGE_SIZE") / 1e6
