"""The lists by which Django finds the address of a name, made once for all processes.

Django makes them for each language, and keeps the list of every ``include`` on the way: the addresses of the desk
would stand there eight times. Only the outermost lists are asked; one that is missed, Django makes again.
"""

from django.conf import settings
from django.urls import URLResolver, get_resolver
from django.urls.resolvers import get_ns_resolver
from django.utils.translation import override


def list_addresses() -> None:
    """Room by room, so that the next list takes the memory of those that went."""
    portal = get_resolver()
    for language, _name in settings.LANGUAGES:
        with override(language):
            list_outermost(portal, language)
            for prefix, room in portal.namespace_dict.values():
                converters = tuple(room.pattern.converters.items())
                list_outermost(get_ns_resolver(prefix, room, converters) if prefix else room, language)


def list_outermost(resolver: URLResolver, language: str) -> None:
    len(resolver.reverse_dict)  # asking makes it
    forget_included(resolver, language)


def forget_included(resolver: URLResolver, language: str) -> None:
    for included in resolver.url_patterns:
        if isinstance(included, URLResolver):
            included._reverse_dict.pop(language, None)  # noqa: SLF001  (Django has no public way to let go of one)
            forget_included(included, language)
