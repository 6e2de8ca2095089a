"""Django refuses to connect to a database server that is older than it supports."""

from django.db import NotSupportedError, connection


def describe_old_database() -> str:
    """Why this release cannot use the database; empty if it can. Needs no loaded apps."""
    try:
        connection.check_database_version_supported()
    except NotSupportedError as error:
        return (
            f"{error} Nothing was changed. Install the previous release again, make a backup with it, and upgrade "
            f"{connection.display_name} first (docs/operations/upgrading.md)."
        )
    return ""
