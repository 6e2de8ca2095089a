"""A gathering's attendance sheet, using the same template as courses."""

from typing import Any

from django.utils.formats import time_format
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from council.models import Cluster
from council.services.brand import brand_at
from documents.typesetting import set_pdf
from notices.models import Notice
from notices.services import coming
from persian.digits import localised
from persian.jalali import format_day
from persian.numbers import number
from trainings.documents.signature import TEMPLATE, labels

EMPTY_LINES = 12  # for unannounced guests


def sheet_pdf(notice: Notice) -> bytes:
    """A line for each person announced, with the name where the firm gave it, and some that are empty."""
    return set_pdf(TEMPLATE, sheet_data(notice), brand=brand_at())


def sheet_data(notice: Notice) -> dict[str, object]:
    day: Any = notice.held_on
    hours = [localised(time_format(hour, "H:i")) for hour in (notice.starts_at, notice.ends_at) if hour]
    lines = people_of(notice) + [("", "")] * EMPTY_LINES
    return {
        "language": get_language(),
        "date": [day.year, day.month, day.day],
        "title": _("Signature list: %(course)s") % {"course": notice},
        "course": str(notice),
        "cluster": str(Cluster.objects.first() or ""),
        "facts": [[_("Invited by"), notice.sender], [_("Location"), notice.shown_place]],
        "sample": _("Sample") if notice.is_sample else "",
        "sessions": [{"day": format_day(day), "time": "–".join(hours)}],
        "people": [
            {"number": number(place), "name": name, "firm": firm} for place, (name, firm) in enumerate(lines, start=1)
        ],
        "labels": labels() | {"teacher": _("Signature of the host")},
    }


def people_of(notice: Notice) -> list[tuple[str, str]]:
    """(name or nothing, firm) for each person that a firm announced, in the order of the firms. One query."""
    found = []
    for reply in coming(notice).select_related("firm"):
        names = reply.guests
        found += [(name, str(reply.firm)) for name in names + [""] * (reply.people - len(names))]
    return found
