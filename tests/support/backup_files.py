"""Small backup files without a database, for tests of what finds, opens and deletes them."""

from ops.backups.archive import SETTINGS, written

KEY = "1234-5678-9012-3456-7890-1234"
PERSIAN_KEY = "۱۲۳۴ ۵۶۷۸ ۹۰۱۲ ۳۴۵۶ ۷۸۹۰ ۱۲۳۴"
OTHER_KEY = "a key from another paper"


def write_backup_file(folder, *, day=1, key="", settings="SECRET_KEY=theirs\n", users=1):
    """Named for that day of December 2026."""
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f"portal-202612{day:02}T090000Z.{'sealed' if key else 'tar'}"
    with written(path, key) as archive:
        archive.add_text(SETTINGS, settings)
        archive.end({"rows": {"accounts_user": users, "auth_group": 5}})
    return path
