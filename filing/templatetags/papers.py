"""Accepted upload types, for file inputs written in templates."""

from django import template

from filing.file_types import ACCEPTED

register = template.Library()


@register.simple_tag
def accepted_papers() -> str:
    """For ``accept``."""
    return ACCEPTED
