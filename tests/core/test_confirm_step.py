"""The one-form view, the reason form and the reason check."""

import pytest
from django import forms
from django.contrib.messages.storage.cookie import CookieStorage
from django.core.exceptions import ValidationError
from django.http import HttpResponse

from core.admin.confirmation import confirm_step
from core.forms.errors import add_refusal
from core.forms.reasons import ReasonForm, reason_form
from core.refusals import require_reason


@pytest.fixture
def posted(rf):
    request = rf.post("/", {"why": "a  mistake"})
    request._messages = CookieStorage(request)
    return request


def test_result_gives_message_and_redirect(posted):
    response = confirm_step(
        posted, back="/", perform=lambda why: len(why.encode()), done="{} signs".format, success_url="/{}/".format
    )
    assert response.url == "/9/"
    assert [str(message) for message in posted._messages] == ["9 signs"]


def test_save_gets_the_form_and_may_respond(posted):
    response = confirm_step(
        posted, back="/", initial={"why": "old"}, save=lambda form: HttpResponse(form["why"].initial)
    )
    assert response.content == b"old"
    assert list(posted._messages) == []


def test_refusal_goes_to_known_fields():
    form = ReasonForm({"why": "x"})
    form.error_fields = {"reason": "why"}
    add_refusal(form, ValidationError({"reason": "Too short.", "day": "Too late."}))
    assert form.errors == {"why": ["Too short."], forms.forms.NON_FIELD_ERRORS: ["Too late."]}


def test_reason_form_takes_name_and_length():
    form = reason_form(name="reason", max_length=3)({"reason": "four"})
    assert form.has_error("reason", "max_length")


@pytest.mark.parametrize("text", ["", " \n ", "\u200f"])
def test_blank_reason_is_refused(text):
    with pytest.raises(ValidationError) as refusal:
        require_reason(text, "Say why.", field="reason")
    assert refusal.value.message_dict == {"reason": ["Say why."]}
