"""Registry of the papers that higher apps can generate for an agenda item. This app knows no plans."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from accounts.domain.current_user import AnyUser
from council.models import AgendaItem


@dataclass(frozen=True)
class GeneratedPaper:
    name: str
    caption: str
    content: bytes


@dataclass(frozen=True)
class PaperSource:
    """``kind`` names the kind of proposal (``effects.Kind``) whose agenda item offers the paper."""

    kind: str
    permission: str
    label: Any
    description: Any
    make: Callable[[AgendaItem], list[GeneratedPaper]]


_sources: list[PaperSource] = []


def register(source: PaperSource) -> None:
    """Call it in ``AppConfig.ready()``."""
    _sources.append(source)


def source_for(kinds: Iterable[str], user: AnyUser) -> PaperSource | None:
    """What this user may attach to an item with open proposals of these kinds."""
    names = set(kinds)
    return next((source for source in _sources if source.kind in names and user.has_perm(source.permission)), None)
