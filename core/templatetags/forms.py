"""Template tags and filters for forms, built into every template beside those of django-crispy-forms."""

from typing import Any

from django import forms, template
from django.contrib.admin.helpers import InlineAdminFormSet
from django.contrib.admin.utils import flatten_fieldsets
from django.forms.boundfield import BoundWidget
from django.forms.utils import flatatt
from django.template.loader import render_to_string
from django.utils.html import format_html
from django.utils.safestring import SafeString

from core.admin.record_parts import read_only_fact
from core.forms.groups import field_groups, fieldsets_of
from core.forms.renderer import DrawnField

register = template.Library()


@register.filter
def english_part(form: forms.BaseForm) -> SafeString:
    """Render the form's English fields, if any, as a collapsed section."""
    twins = [field for field in form.visible_fields() if isinstance(field, DrawnField) and field.is_english]
    if not twins:
        return SafeString("")
    has_errors = any(field.errors for field in twins)
    return render_to_string("portal/layout/english.html", {"twins": twins, "has_errors": has_errors})


@register.filter
def box(choice: BoundWidget) -> SafeString:
    """Like ``choice.tag`` without templates, for speed: a form may have hundreds of choices."""
    data = choice.data
    return format_html(
        '<input type="{}" name="{}" value="{}"{}>', data["type"], data["name"], data["value"], flatatt(data["attrs"])
    )


@register.simple_tag(takes_context=True)
def readonly_contents(context: template.Context, field: Any) -> str:
    """A read-only cell of an inline, as a record page would show it."""
    fact = read_only_fact(field.model_admin, context["request"], field.form.instance, field.field["field"])
    return fact.value if fact else ""


@register.inclusion_tag("admin/includes/form_fields.html", takes_context=True)
def form_fields(context: template.Context, form: Any, adminform: Any = None) -> dict[Any, Any]:
    """Render a form's fields in the groups of its ``fieldsets``, or those of its ModelAdmin."""
    fieldsets = adminform.fieldsets if adminform else fieldsets_of(form)
    read_only = {
        name: read_only_fact(adminform.model_admin, context["request"], form.instance, name)
        for name in flatten_fieldsets(fieldsets)
        if adminform and name in adminform.readonly_fields
    }
    return context.flatten() | {"form": form, "field_groups": field_groups(form, fieldsets, read_only)}


@register.filter
def refused_rows(formsets: list[InlineAdminFormSet]) -> dict[str, Any]:
    """The non-form errors and invalid forms of an admin's inline formsets."""
    return {
        "problems": [words for one in formsets for words in one.formset.non_form_errors()],
        "forms": [form for one in formsets for form in one.formset.forms if form.errors],
    }
