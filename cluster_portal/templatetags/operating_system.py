"""Template tags that fit Help to the operating system that the portal runs on."""

from django import template

from core import system

register = template.Library()
register.simple_tag(system.example, name="shell_example")


@register.simple_tag
def runs_on_windows() -> bool:
    return system.IS_WINDOWS
