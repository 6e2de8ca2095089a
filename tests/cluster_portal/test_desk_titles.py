"""Columns and fields of the desk carry titles in the reader's language, not the names that the code has for them."""

import re

from django.contrib import admin
from django.contrib.admin.utils import flatten, flatten_fieldsets, label_for_field

WORD = re.compile("[a-z]{2}")  # «SHA-256» is no word


def names_of(shown):
    """What a page of the desk, or the rows below another one, show by name."""
    fields = flatten_fieldsets(shown.fieldsets) if shown.fieldsets else flatten(shown.fields or [])
    fields += flatten_fieldsets(getattr(shown, "record_fieldsets", None) or [])
    return {*getattr(shown, "list_display", []), *shown.readonly_fields, *fields} - {"__str__"}


def test_every_title_of_the_desk_is_persian():
    shown = [*admin.site._registry.values()]
    shown += [inline(one.model, admin.site) for one in shown for inline in one.inlines]
    titles = {
        f"{one.model._meta.label}.{name}": str(label_for_field(name, one.model, one, form=one.form))
        for one in shown
        for name in names_of(one)
        if name not in one.form.base_fields
    }

    assert titles
    assert {name: title for name, title in titles.items() if WORD.search(title)} == {}
