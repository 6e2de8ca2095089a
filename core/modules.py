"""Modules: the optional parts of the portal, which a cluster can switch off.

An app declares what belongs to a module in its ``hooks/modules.py``. Menus, the dashboard, panels, search, help, forms,
the scheduler and the outbox ask this registry, so the module's own code needs no condition.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import cache, lru_cache
from typing import Any, Literal

from django.utils.module_loading import autodiscover_modules

from core import cluster_settings

Choices = Mapping[str, bool]
Part = Literal["urls", "code", "message_kinds", "jobs", "search_kinds", "help_pages", "fields", "topics"]


@dataclass(frozen=True, kw_only=True)
class Module:
    """Each tuple holds names, in which ``*`` stands for any text. ``key`` is stored, so it never changes.

    ``urls``: URL names; the pages of a model are ``admin:<app>_<model>_*``. When the module is off they leave all
    menus and explain that it is off, except that ``published`` ones can still be read and ``always_open`` ones, such
    as unsubscribe links, still work. ``code``: Python modules whose panels, queues and start page parts are left out.
    ``jobs``: scheduled jobs to skip; never list one that deletes expired personal data. ``fields``: form fields to
    hide. ``topics``: what visitors can follow. ``requires``: the key of a module without which this one is off too.
    ``unfinished``: pairs of a label and a function that counts what people still wait on; staff see the counts before
    they switch the module off. ``except_urls``: names that match ``urls`` but do not belong to the module.
    """

    key: str
    title: Any
    description: Any
    order: int = 100
    is_on_by_default: bool = True
    requires: str = ""
    urls: tuple[str, ...] = ()
    except_urls: tuple[str, ...] = ()
    published: tuple[str, ...] = ()
    always_open: tuple[str, ...] = ()
    code: tuple[str, ...] = ()
    message_kinds: tuple[str, ...] = ()
    jobs: tuple[str, ...] = ()
    search_kinds: tuple[str, ...] = ()
    help_pages: tuple[str, ...] = ()
    fields: tuple[str, ...] = ()
    topics: tuple[str, ...] = ()
    unfinished: tuple[tuple[Any, Callable[[], int]], ...] = ()


class SwitchedOffError(Exception):
    """Raised in a view, it is answered with the page which says that the module is not in use."""

    def __init__(self, module: Module) -> None:
        super().__init__(module.key)
        self.module = module


_modules: dict[str, Module] = {}


def register(module: Module) -> Module:
    if module.key in _modules:
        raise ValueError(f"The module {module.key} is already registered.")
    _modules[module.key] = module
    return module


@cache
def registered() -> dict[str, Module]:
    autodiscover_modules("hooks.modules", "modules")
    return {module.key: module for module in sorted(_modules.values(), key=lambda module: module.order)}


def is_on(key: str, choices: Choices | None = None) -> bool:
    """By the cluster's choices, unless others are given. Outside a request it costs one query."""
    if choices is None:
        choices = current_choices()
    module = registered()[key]
    return choices.get(key, module.is_on_by_default) and (not module.requires or is_on(module.requires, choices))


def current_choices() -> Choices:
    return getattr(cluster_settings.cluster(), "modules", None) or {}


def all_off() -> dict[str, bool]:
    """The choices of a cluster that somebody creates by hand."""
    return dict.fromkeys(registered(), False)


def switched_off() -> list[Module]:
    choices = current_choices()
    return [module for module in registered().values() if not is_on(module.key, choices)]


def matches(name: str, patterns: Iterable[str]) -> bool:
    return any(fnmatchcase(name, pattern) for pattern in patterns)


@lru_cache(maxsize=4096)
def owners(part: Part, name: str) -> tuple[Module, ...]:
    matching = [module for module in registered().values() if matches(name, getattr(module, part))]
    return tuple(module for module in matching if part != "urls" or not matches(name, module.except_urls))


def blocking(part: Part, name: str) -> Module | None:
    """The module that owns this name and is off, if any. A name that no module owns never costs a query."""
    return next((module for module in owners(part, name) if not is_on(module.key)), None)


def allows(part: Part, name: str) -> bool:
    """For example ``allows("urls", "ideas:idea_list")``."""
    return blocking(part, name) is None


def require(part: Part, name: str) -> None:
    """For a view whose arguments, not its URL name, say which module it serves."""
    if module := blocking(part, name):
        raise SwitchedOffError(module)


def active(providers: Iterable[tuple[int, Callable[..., Any]]]) -> list[Callable[..., Any]]:
    """Of (order, provider) pairs, the providers in order, without those whose code belongs to a module that is off."""
    ordered = sorted(providers, key=lambda pair: pair[0])
    return [provider for _order, provider in ordered if allows("code", provider.__module__)]
