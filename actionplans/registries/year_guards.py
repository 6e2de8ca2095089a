"""Registry of checks by which higher apps prevent reopening a closed year."""

from collections.abc import Callable

from council.models import ProgramYear

_guards: list[Callable[[ProgramYear], None]] = []


def register(guard: Callable[[ProgramYear], None]) -> None:
    """``guard(year)`` raises ValidationError when the year can no longer be reopened. In ``AppConfig.ready()``."""
    _guards.append(guard)


def refuse(year: ProgramYear) -> None:
    for guard in _guards:
        guard(year)
