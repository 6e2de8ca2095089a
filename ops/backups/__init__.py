"""Backups of the whole portal in one file each, and the way back (docs/decisions/0029-backups.md)."""


class BackupError(Exception):
    """Why nothing was done, in words that say what to do."""
