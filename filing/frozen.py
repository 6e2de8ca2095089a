"""Registry through which any app asks whether a frozen report names one of its records."""

from collections.abc import Callable

from django.db.models import Model

Finder = Callable[[Model], list[str]]
_finders: list[Finder] = []


def register(finder: Finder) -> None:
    """``finder(row)`` returns the titles of the reports that name the row. Call it in ``AppConfig.ready()``."""
    _finders.append(finder)


def reports_naming(row: Model) -> list[str]:
    """The titles of the frozen reports that name this record. Being counted in a total is not being named."""
    return [title for finder in _finders for title in finder(row)]
