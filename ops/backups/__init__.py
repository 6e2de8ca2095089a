"""Backup and restore of the whole portal, one file per backup (docs/development/decisions/0029-backups.md)."""

MAY_BACK_UP = "handover.export_portal"  # only the administrator has it


class BackupError(Exception):
    """A failed backup or restore, with advice for the operator."""
