"""Layouts for ``{% crispy form %}``: field groups and the collapsed English section.

A form says it once, in ``helper = laid_out(…)``; the page brings ``<form>`` and the buttons. A name that the form has
taken out of its fields is passed over.
"""

from typing import Any

from crispy_forms.helper import FormHelper
from crispy_forms.layout import Layout, LayoutObject
from crispy_forms.utils import TEMPLATE_PACK, render_field
from django.forms import BaseForm
from django.template import Context
from django.template.loader import render_to_string
from django.utils.functional import Promise
from django.utils.safestring import SafeString


class Part(LayoutObject):
    """A layout object that renders fields inside its own template, unless it has none to show."""

    template = ""

    def __init__(self, *fields: Any, **words: str | Promise) -> None:
        self.fields = list(fields)
        self.words = words

    def render(self, form: BaseForm, context: Context, template_pack: str = TEMPLATE_PACK, **_named: Any) -> SafeString:
        offered = [one for one in self.fields if not isinstance(one, str) or one in form.fields]
        inside = SafeString("".join(render_field(one, form, context, template_pack=template_pack) for one in offered))
        bound: list[Any] = [form[one.name] for one in self.get_field_names() if one.name in form.fields]
        if all(field.is_hidden or field.is_skipped for field in bound):
            return inside
        has_errors = any(field.errors for field in bound)
        words = self.words | {"fields": inside, "has_errors": has_errors}
        return render_to_string(self.template % template_pack, words)


class Group(Part):
    """Fields that belong together under a ``title``, with a ``hint`` where one helps."""

    template = "%s/layout/group.html"


class English(Part):
    """The English fields, collapsed unless one has an error."""

    template = "%s/layout/english.html"


class Folded(Part):
    """Rarely used fields, collapsed under ``title`` unless one has an error."""

    template = "%s/layout/folded.html"


class Drawn(LayoutObject):
    """A field with its own template, or one shown ``only`` for a given value of another field."""

    def __init__(self, field: str, *, template: str | None = None, only: str = "") -> None:
        self.fields = [field]
        self.template = template
        self.only = only

    def render(self, form: BaseForm, context: Context, template_pack: str = TEMPLATE_PACK, **_named: Any) -> SafeString:
        if self.fields[0] not in form.fields:
            return SafeString("")
        more = {"shown_for": self.only}
        return render_field(
            self.fields[0], form, context, template=self.template, template_pack=template_pack, extra_context=more
        )


def laid_out(*parts: Any) -> FormHelper:
    helper = FormHelper()
    helper.form_tag = False
    helper.render_hidden_fields = True
    helper.layout = Layout(*parts)
    return helper
