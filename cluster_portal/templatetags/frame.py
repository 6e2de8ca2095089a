"""Template tags for the base templates."""

from collections.abc import Iterable
from typing import Any

from django import template
from django.core.paginator import Page
from django.db.models import ForeignKey, Model, QuerySet
from django.template.base import Parser, Token
from django.utils.safestring import SafeString

from core.sample_marks import recording, without_admin_marks, without_marks

register = template.Library()


class BannerNode(template.Node):
    def __init__(self, nodelist: template.NodeList) -> None:
        self.nodelist = nodelist

    def render(self, context: template.Context) -> SafeString:
        with_sample = shows_sample(context)
        with recording() as seen:
            page: str = self.nodelist.render(context)
        is_mixed = seen == {True, False}
        if (with_sample and not is_mixed) or getattr(context.get("portal"), "is_local_demo", False):
            page = without_marks(page)
        with context.push(with_sample=with_sample, is_mixed=is_mixed, has_source='class="mark mark--source"' in page):
            banner = template.Engine.get_default().get_template("includes/banner.html").render(context)
        return SafeString(banner + page)


@register.tag
def with_banner(parser: Parser, token: Token) -> BannerNode:
    """Puts the banner above its content. Where the banner says that all is sample data, items lose their own labels."""
    nodelist = parser.parse(("endwith_banner",))
    parser.delete_first_token()
    return BannerNode(nodelist)


@register.filter(is_safe=True)
def unmarked_in_demo(html: str, portal: Any) -> str:
    """Remove the sample labels from an admin page of the demo, whose banner replaces them."""
    return without_admin_marks(html) if portal.is_local_demo else html


def shows_sample(context: template.Context) -> bool:
    """Whether the page shows sample data: the context's ``sample`` flag, or else any sample row in it."""
    if "sample" in context:
        return bool(context["sample"])
    return has_sample(context.flatten().values())


def is_sample(value: Any) -> bool:
    """A sample row, one that belongs to a sample row read with it, or several values with a sample among them."""
    kind = type(value)  # isinstance() on a lazy user would access the session
    if issubclass(kind, Model):
        # Follow only relations that are already loaded, to avoid queries.
        above = [field.name for field in kind._meta.fields if isinstance(field, ForeignKey) and field.is_cached(value)]
        return any(getattr(row, "is_sample", False) for row in (value, *(getattr(value, name) for name in above)))
    if issubclass(kind, dict):
        return has_sample(value.values()) or bool(value.get("is_sample"))
    return issubclass(kind, list | tuple | QuerySet | Page) and has_sample(value)


def has_sample(values: Iterable[Any]) -> bool:
    return any(is_sample(value) for value in values)
