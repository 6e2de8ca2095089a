"""Pages outside the admin."""

from compat.aliases import moved_names

__getattr__ = moved_names(__name__)
