"""PostgreSQL backend that records changes of content for the view cache."""

from django.db.backends.postgresql import base

from core.db.change_tracking import TrackedDatabase


class DatabaseWrapper(TrackedDatabase, base.DatabaseWrapper):
    pass
