"""Start page task: the lead institution's monthly report."""

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts.models import User
from accounts.registries.start import Ask
from actionplans.domain.awaited import awaiting_word
from actionplans.models import institutions_of
from persian.jalali import month_bounds, month_name, to_jalali, today
from persian.numbers import number


def word_awaited(user: User) -> list[Ask]:
    """Uses the same rule as the monthly reminder. One query; none for staff who record all progress."""
    if user.is_staff and user.has_perm("actionplans.record_progress"):
        return []
    day = today()
    year, month, _day = to_jalali(day)
    first, last = month_bounds(year, month)
    count = awaiting_word(day, since=first).filter(plan__lead__in=institutions_of(user).values("pk")).count()
    if not count:
        return []
    told = ngettext(
        "%(count)s activity needs an update from you", "%(count)s activities need an update from you", count
    )
    return [
        Ask(
            title=_("Progress update on your institution’s activities: %(month)s") % {"month": month_name(month)},
            url=reverse("actionplans:own"),
            button=_("Send an update"),
            facts=[told % {"count": number(count)}],
            due=last,
        )
    ]
