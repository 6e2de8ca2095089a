"""Deadlines and statuses of requests and tenders."""

import datetime as dt

from django import template
from django.utils import timezone
from django.utils.translation import gettext as _

from market.admin.status import request_status
from persian.digits import localised
from persian.jalali import day_and_month, today

register = template.Library()
register.filter(request_status)


@register.filter
def days_left(deadline: dt.date) -> int:
    """Calendar days from today; 0 on the last day."""
    last_day = timezone.localdate(deadline) if isinstance(deadline, dt.datetime) else deadline
    return int((last_day - today()).days)


@register.filter
def closing_time(deadline: dt.datetime) -> str:
    """“Closes 7 Jan, 12:00”."""
    local = timezone.localtime(deadline)
    day, month = day_and_month(local.date())
    return _("Closes %(day)s %(month)s, %(time)s") % {"day": day, "month": month, "time": localised(f"{local:%H:%M}")}
