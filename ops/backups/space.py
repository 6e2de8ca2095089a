"""The disks that backups use: whether another one fits, and whether the second copy has a disk of its own."""

from pathlib import Path

from django.conf import settings
from django.db import connection
from django.db.models import Sum

from filing.models import StoredFile
from filing.reserve import is_in_reserve
from ops.disk_space import existing

DATABASE_SIZE = {
    "sqlite": "SELECT page_count * page_size FROM pragma_page_count(), pragma_page_size()",
    "postgresql": "SELECT pg_database_size(current_database())",
}


def has_second_disk() -> bool:
    if not settings.BACKUP_COPY:
        return False
    return existing(Path(settings.BACKUP_COPY)).stat().st_dev != existing(Path(settings.BACKUP_ROOT)).stat().st_dev


def has_room_for_backup() -> bool:
    """Whether one more leaves the disk's reserve free. The last one's size is no guide: it may predate every upload."""
    database = database_size()
    backup = database + uploads_size()
    is_copied_on_this_disk = bool(settings.BACKUP_COPY) and not has_second_disk()
    copy = backup if is_copied_on_this_disk else 0
    return not is_in_reserve(Path(settings.BACKUP_ROOT), database + backup + copy)  # the database is copied first


def database_size() -> int:
    with connection.cursor() as cursor:
        cursor.execute(DATABASE_SIZE[connection.vendor])
        return int(cursor.fetchone()[0])


def uploads_size() -> int:
    """Equal files are stored once."""
    contents = StoredFile.objects.order_by().values("sha256", "size").distinct()
    return int(contents.aggregate(total=Sum("size"))["total"] or 0)
