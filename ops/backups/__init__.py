"""Backup and restore of the whole portal, one file per backup (docs/decisions/0029-backups.md)."""


class BackupError(Exception):
    """Why nothing was done, in words that say what to do."""
