"""A weekly pattern gives a new course its sessions, its hours and its enrolment period."""

import datetime as dt
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from actionplans.forms.plan_field import check_plan_year
from core.admin.pages import for_who_may
from persian.holidays import holiday_name
from persian.jalali import today
from trainings.admin.forms import CourseForm, SeriesForm
from trainings.models.hours import format_duration, hours_begun, total_minutes
from trainings.services.series import series_days

PATTERN = list(SeriesForm.base_fields)


def days_of(pattern: dict[str, Any]) -> list[dt.date]:
    return series_days(**{name: pattern[name] for name in ("weekdays", "first_on", "count", "skips_holidays")})


def minutes_of(pattern: dict[str, Any]) -> int:
    return total_minutes([(pattern["starts_at"], pattern["ends_at"])] * pattern["count"])


class NewCourseForm(SeriesForm, CourseForm):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        defaults = {
            "hours": _("As the sessions add up"),
            "opens_on": _("Today"),
            "closes_on": _("The day before it starts"),
        }
        for name, text in defaults.items():
            self.fields[name].required = False
            self.fields[name].widget.attrs["placeholder"] = text
        self.fields["place"].help_text = _("For an online course, the link is enough.")

    def full_clean(self) -> None:
        """The model asks for a location or a link. The page marks the location as required while there is no link."""
        self.fields["place"].required = False
        super().full_clean()
        self.fields["place"].required = not self["online_link"].value()

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        if any(name not in data for name in (*PATTERN, "hours", "opens_on", "closes_on")):
            return data
        days = days_of(data)
        first = days[0]
        check_plan_year(self, days[-1])
        data["hours"] = data["hours"] or hours_begun(minutes_of(data))
        data["closes_on"] = data["closes_on"] or first - dt.timedelta(days=1)
        data["opens_on"] = data["opens_on"] or min(today(), data["closes_on"])
        if data["closes_on"] >= first:
            self.add_error("closes_on", _("Enrolment must close before the first day of the course."))
        return data


@require_safe
@for_who_may("trainings.add_coursesession")
def pattern_preview(request: HttpRequest) -> HttpResponse:
    """The dates of the pattern being typed, with its holidays. No content until it is complete."""
    form = SeriesForm(request.GET)
    if not form.is_valid():
        return HttpResponse(content_type="text/plain")
    pattern = form.cleaned_data
    held = days_of(pattern)
    first = pattern["first_on"]
    span = (first + dt.timedelta(days=offset) for offset in range((held[-1] - first).days + 1))
    days = [(day, holiday_name(day), day in held) for day in span if day.weekday() in pattern["weekdays"]]
    minutes = minutes_of(pattern)
    context = {"days": days, "count": len(held), "duration": format_duration(minutes)}
    return render(request, "admin/trainings/course/pattern_preview.html", context)
