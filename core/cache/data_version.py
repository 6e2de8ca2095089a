"""The data version: a cache key part that changes with every write of content, by any of the portal's processes."""

from django.db import connection, transaction

from core.db.change_tracking import random_number
from core.db.failover import is_reading_only
from core.models import ContentChange

MAX_CHANGES = 1000


def data_version() -> str | None:
    """Equal values mean equal content. None while the database is read-only, which pages say in a banner.

    Unlike the highest ID, a sum of random numbers notices a late commit, and does not repeat after a restore.
    """
    with connection.cursor() as cursor:
        cursor.execute("SELECT COUNT(*), SUM(number) FROM core_contentchange")
        return None if is_reading_only() else str(cursor.fetchone())


def prune_changes() -> None:
    """Keep the table short. The one new row starts a version that no process has seen."""
    if ContentChange.objects.count() > MAX_CHANGES:
        with transaction.atomic():
            ContentChange.objects.all().delete()
            ContentChange.objects.create(number=random_number())
