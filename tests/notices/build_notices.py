"""Builders of notices to members."""

import datetime as dt

from notices.models import Notice
from notices.services import send_notice
from persian.jalali import today
from tests.support import build


def notice(by=None, *, day=None, **fields):
    """News to all members; with ``day``, so many days from today, a gathering from ten o'clock."""
    build.cluster()
    if day == 0:  # so that it is not over, at whatever hour the test runs
        fields.setdefault("ends_at", dt.time.max)
    if day is not None:
        fields = {"held_on": today() + dt.timedelta(days=day), "starts_at": dt.time(10), "place": "اهواز"} | fields
    values = {"title": "روز خرید", "text": "متن اطلاعیه"} | fields
    if day is not None and day < 0:
        return Notice.objects.create(by=by or build.user(), **values)
    return send_notice(notice=Notice(**values), by=by or build.user())
