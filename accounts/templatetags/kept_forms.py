"""A built-in replacement for ``{% csrf_token %}`` that also identifies the form's user."""

from django import template
from django.template.defaulttags import CsrfTokenNode
from django.utils.html import format_html

from accounts.views.kept.forms import SENDER, sign_sender

register = template.Library()


class SenderNode(CsrfTokenNode):
    def render(self, context: template.Context) -> str:
        box = super().render(context)
        user = getattr(context.get("request"), "user", None)
        if not box or user is None or not user.is_authenticated:
            return box
        return format_html('{}<input type="hidden" name="{}" value="{}">', box, SENDER, sign_sender(user.pk))


@register.tag
def csrf_token(parser: template.base.Parser, token: template.base.Token) -> SenderNode:
    return SenderNode()
