"""Comparing a course's hours with its sessions before it ends, because certificates state the hours."""

import datetime as dt
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from persian.digits import to_latin
from persian.numbers import number
from trainings.models import Course

MOST_HOURS = 1000


class HoursField(forms.IntegerField):
    widget = forms.TextInput(attrs={"inputmode": "numeric", "size": 5})

    def to_python(self, value: Any) -> int | None:
        return super().to_python(to_latin(value or ""))


def hours_fields(course: Course) -> dict[str, forms.Field]:
    """A question if they differ by an hour or more. Staff decide: breaks and homework may explain it."""
    held = sum((row.ends - row.begins) / dt.timedelta(hours=1) for row in course.sessions.all())
    if course.state != Course.State.RUNNING or abs(held - course.hours) < 1:
        return {}
    hours = max(round(held), 1)
    text = _("The course was announced with %(announced)s hours, but its sessions add up to %(held)s.")
    text %= {"announced": number(course.hours), "held": number(hours)}
    label = _("Hours on the certificates")
    return {"hours": HoursField(label=label, help_text=text, initial=number(hours), min_value=1, max_value=MOST_HOURS)}
