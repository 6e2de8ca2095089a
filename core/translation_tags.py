"""The ``i18n`` template library: Django's, with the active names of the governing body and verifier in its texts."""

import re
from typing import Any

from django.template import Context, Library, Node
from django.template.base import Parser, Token, TokenType
from django.templatetags import i18n
from django.utils.html import conditional_escape
from django.utils.safestring import SafeData, SafeString

from core import governance

HINTS = ("ouncil", "upervisor", "شورا", "ناظر")

register = Library()
register.tags.update(i18n.register.tags)
register.filters.update(i18n.register.filters)


class RenamingNode(Node):
    """Wraps a translation node. The values that it fills in, such as a plan's title, stay as they are."""

    child_nodelists = ()

    def __init__(self, node: Any) -> None:
        self.node = node

    def render(self, context: Context) -> str:
        output: str = self.node.render(context)
        name = self.node.asvar
        if name:
            context[name] = self.renamed(context[name], context)
            return output
        return self.renamed(output, context)

    def renamed(self, text: str, context: Context) -> str:
        if not any(map(text.__contains__, HINTS)) or (names := governance.active()) == governance.PROGRAMME:
            return text
        values = sorted(filter(governance.TERM.search, self.values(context)), key=len, reverse=True)
        parts = re.split(f"({'|'.join(map(re.escape, values))})", text) if values else [text]
        parts[::2] = map(names.apply, parts[::2])
        return SafeString("".join(parts)) if isinstance(text, SafeData) else "".join(parts)

    def values(self, context: Context) -> set[str]:
        if isinstance(self.node, i18n.TranslateNode):
            return set()
        given = self.node.extra_context
        tokens = [*self.node.singular, *(self.node.plural or ())]
        keys = {token.contents for token in tokens if token.token_type == TokenType.VAR}
        values = [given[key].resolve(context) if key in given else context.get(key, "") for key in keys]
        return {text for value in values for text in (str(value), conditional_escape(value))}


@register.tag
def translate(parser: Parser, token: Token) -> Node:
    return RenamingNode(i18n.do_translate(parser, token))


@register.tag
def blocktranslate(parser: Parser, token: Token) -> Node:
    return RenamingNode(i18n.do_block_translate(parser, token))
