"""A form whose subject has closed or gone says so and shows what was typed."""

from django import forms
from django.contrib.auth.models import AnonymousUser
from django.test import Client

from accounts.views.guards.closed_forms import TypedValue, closed_form, typed_values

POSTED = {
    "text": "Two lines\n<b>of text</b>",
    "count": "12",
    "price": "1200000",
    "town": "ahvaz",
    "password": "a long secret",
    "key": "abc",
    "agree": "on",
}


class Offer(forms.Form):
    text = forms.CharField(label="Offer")
    count = forms.IntegerField(label="Count")
    town = forms.ChoiceField(choices=[("ahvaz", "Ahvaz")])


def test_typed_values_leave_out_secrets_and_hidden_inputs(rf):
    request = rf.post("/", POSTED)

    assert [value.text for value in typed_values(request)] == [POSTED["text"], "1200000", "ahvaz"]
    assert typed_values(request, Offer()) == [
        TypedValue(POSTED["text"], "Offer"),
        TypedValue("12", "Count"),
        TypedValue("1200000"),
    ]


def test_the_page_gives_the_reason_and_the_text_as_text(db, rf):
    request = rf.post("/", POSTED)
    request.user, request.csrf_processing_done = AnonymousUser(), True

    response = closed_form(request, "The deadline has passed.", back="/market/")

    assert response.status_code == 409
    assert "no-store" in response["Cache-Control"]
    assert "The deadline has passed." in response.text
    assert "Two lines<br>&lt;b&gt;of text&lt;/b&gt;" in response.text


def test_a_form_whose_subject_is_gone_shows_its_text(db, client):
    response = client.post("/trainings/deleted-course/enrol/", {"name": "Mina Rahimi"})

    assert response.status_code == 404
    assert "Mina Rahimi" in response.text


def test_text_posted_by_another_site_is_not_shown(db):
    response = Client(enforce_csrf_checks=True).post("/no/such/page/", {"text": "Call this number"})

    assert "Call this number" not in response.text
