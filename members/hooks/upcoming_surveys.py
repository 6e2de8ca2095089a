"""The annual survey's last day in the “Coming up” list. The survey module switches this file off by its name."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.upcoming import Event, Period, register
from core.admin.record_parts import admin_url
from members.models import ReturnRound
from persian.jalali import year_name


def list_deadlines(_user: User, period: Period) -> Iterator[Event]:
    for survey in ReturnRound.objects.open().filter(due_on__range=period).select_related("year"):
        yield Event(
            day=survey.due_on,
            kind=_("Survey deadline"),
            title=_("Annual survey for %(year)s") % {"year": year_name(survey.year.year)},
            url=admin_url(survey),
            icon="members",
        )


def register_providers() -> None:
    register(70, list_deadlines, "members.view_returnround")
