"""The three-way merge works for every kind of widget."""

import datetime as dt
from decimal import Decimal

import pytest
from django import forms
from django.http import HttpResponse
from django.utils.datastructures import MultiValueDict
from django.utils.translation import override

from filing.form_merge import MergingForm
from filing.versions import RowVersionField
from persian.figure_fields import FigureField
from persian.forms import JalaliDateField, JalaliDateTimeField, LocalTimeField, RialField
from tests.support.page_forms import form_with

CHOICES = [(key, key) for key in "abc"]
NOON = dt.datetime(2026, 5, 1, 12, tzinfo=dt.UTC)
KINDS = {
    "text": (forms.CharField(widget=forms.Textarea, required=False), "one\ntwo", ""),
    "checkbox": (forms.BooleanField(required=False), True, False),
    "radio": (forms.ChoiceField(choices=CHOICES, widget=forms.RadioSelect, required=False), "a", ""),
    "several": (forms.MultipleChoiceField(choices=CHOICES, required=False), ["c", "a"], []),
    "day": (JalaliDateField(required=False), NOON.date(), None),
    "time": (LocalTimeField(), dt.time(9, 30), dt.time(10)),
    "moment": (JalaliDateTimeField(required=False), NOON, None),
    "rials": (RialField(), 1_500_000, 7),
    "figure": (FigureField(), Decimal("3.60"), Decimal("1200.25")),
}


@pytest.mark.parametrize("language", ["fa", "en"])
@pytest.mark.parametrize("kind", KINDS)
def test_an_untouched_field_takes_the_other_persons_value(kind, language):
    field, *values = KINDS[kind]
    form_class = type("Form", (MergingForm,), {"value": field, "row_version": RowVersionField()})

    for before, theirs in (values, reversed(values)):
        with override(language):
            opened = form_class(initial={"value": before, "row_version": 1})
            html = f"<form>{opened['value']}{opened['row_version']}</form>".replace("\n", "\r\n")
            sent = MultiValueDict(form_with(HttpResponse(html), "row_version"))
            form = form_class(sent, initial={"value": theirs, "row_version": 2})

            assert not form.has_changed()
            assert (form.errors, form.cleaned_data) == ({}, {"value": theirs, "row_version": 2})


def test_a_conflict_outlasts_a_refusal_for_another_reason():
    class Form(MergingForm):
        title, city, row_version = forms.CharField(), forms.CharField(), RowVersionField()

    def submit(shown, **typed):
        sent = form_with(HttpResponse(f"<form>{''.join(map(str, shown))}</form>"), "row_version") | typed
        form = Form(MultiValueDict(sent), initial={"title": "Theirs", "city": "Ahvaz", "row_version": 2})
        form.full_clean()
        return form

    refused = submit(Form(initial={"title": "Old", "city": "Ahvaz", "row_version": 1}), title=["Mine"], city=[""])
    again = submit(refused, city=["Yazd"])

    assert (again.conflicting_fields, again.cleaned_data["row_version"]) == (["title"], 1)
