"""Comparing a course's hours with its sessions before it ends, because certificates state the hours."""

import datetime as dt
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from council.forms import WholeNumberField
from persian.numbers import number
from trainings.models import Course

MOST_HOURS = 1000


class HoursForm(forms.Form):
    """Asks only if they differ by an hour or more. Staff decide: breaks and homework may explain it."""

    def __init__(self, *, course: Course, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        held = sum((row.ends - row.begins) / dt.timedelta(hours=1) for row in course.sessions.all())
        if course.state != Course.State.RUNNING or abs(held - course.hours) < 1:
            return
        hours = max(round(held), 1)
        text = _("The course was announced with %(announced)s hours, but its sessions add up to %(held)s.")
        text %= {"announced": number(course.hours), "held": number(hours)}
        self.fields["hours"] = WholeNumberField(
            label=_("Hours on the certificates"), help_text=text, initial=hours, min_value=1, max_value=MOST_HOURS
        )
