"""What the portal takes as a paper, for boxes that templates draw themselves."""

from django import template

from filing.file_types import ACCEPTED

register = template.Library()


@register.simple_tag
def accepted_papers() -> str:
    """For ``accept``."""
    return ACCEPTED
