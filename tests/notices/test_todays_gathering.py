"""Today's gathering cannot be recorded as a past one yet, and needs no invitation."""

import datetime as dt

import pytest
from django.urls import reverse

from notices.models import Notice
from notices.services import send_notice
from persian.jalali import today
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
ADVICE = [(0, "Enter today’s gathering tomorrow."), (1, "send a new invitation.")]


@pytest.mark.parametrize(("days", "advice"), ADVICE)
def test_refusal_fits_the_day(desk, days, advice):
    values = {"title": "Exports", "text": "A talk", "held_on": today() + dt.timedelta(days=days)}
    page = submit_form(desk, reverse("notices:new") + "?past=1", values)
    assert advice in page.text


@pytest.mark.parametrize(("days", "advice"), ADVICE)
def test_correction_gets_the_same_advice(desk, facilitator, days, advice):
    notice = Notice(title="Exports", text="A talk", held_on=today() - dt.timedelta(days=1))
    send_notice(notice=notice, by=facilitator)
    page = submit_form(desk, reverse("notices:correct", args=[notice.pk]), {"held_on": today() + dt.timedelta(days)})
    assert advice in page.text
