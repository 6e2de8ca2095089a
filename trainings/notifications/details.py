"""Course details for messages and calendar entries, and changes to them."""

import datetime as dt
from typing import Any

from django.utils.dates import WEEKDAYS
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from persian.cities import city_name
from persian.digits import localised
from persian.jalali import format_day, today
from persian.numbers import rial
from persian.pairs import in_language
from trainings.models import Course, CourseSession

Facts = dict[str, Any]


def facts_of(course: Course, sessions: list[CourseSession]) -> Facts:
    """The same in every language, fit for JSON."""
    days = {
        str(row.pk): [row.day.isoformat(), f"{row.starts_at:%H:%M}", f"{row.ends_at:%H:%M}", row.place]
        for row in sessions
    }
    place = {"place": course.place, "city": course.city, "link": course.online_link}
    place |= {"place_en": course.place_en} if course.place_en else {}  # older snapshots lack this key
    return place | {"fee": course.fee, "payment": course.payment, "sessions": days}


def without_link(facts: Facts) -> Facts:
    """Hide the online class's URL from people without a confirmed place."""
    return facts | {"link": bool(facts["link"])}


def with_fee(facts: Facts, fee: int | None) -> Facts:
    """The same for a learner who may have agreed to another fee than the course has now."""
    return facts if fee is None else facts | {"fee": fee}


def lines_of(facts: Facts) -> list[str]:
    """When, where and for how much, in the language that is active."""
    return [*map(session_words, coming(facts).values()), *place_lines(facts), *fee_lines(facts)]


def short_lines(facts: Facts) -> list[str]:
    """The same in an SMS: the first session, the place, and the fee if there is one."""
    fee = fee_lines(facts)[:1] if facts["fee"] else []
    return [*map(session_words, list(coming(facts).values())[:1]), *place_lines(facts), *fee]


def coming(facts: Facts) -> dict[str, list[str]]:
    """The sessions from today on, by their keys, in their order."""
    first = today().isoformat()
    rows = sorted(facts["sessions"].items(), key=lambda item: item[1][:2])
    return {key: row for key, row in rows if row[0] >= first}


def session_words(row: list[str]) -> str:
    """«Saturday 25 September 2026, 09:00 to 13:00», with its place where that is another than the course's."""
    day, begins, ends, place = row
    date = dt.date.fromisoformat(day)
    text = _("%(weekday)s %(day)s, %(begins)s to %(ends)s") % {
        "weekday": WEEKDAYS[date.weekday()],
        "day": format_day(date),
        "begins": localised(begins),
        "ends": localised(ends),
    }
    return f"{text} · {place}" if place else text


def place_lines(facts: Facts) -> list[str]:
    place = in_language(facts["place"], facts.get("place_en", ""))
    where = pgettext("between the items of a list", ", ").join(filter(None, [place, city_name(facts["city"])]))
    found = [_("Place: %(place)s") % {"place": where}] if facts["place"] else []
    if facts["link"] is True:
        return [*found, _("online; the link is sent to enrolled learners")]
    return [*found, _("Online: %(link)s") % {"link": facts["link"]}] if facts["link"] else found


def fee_lines(facts: Facts) -> list[str]:
    if not facts["fee"]:
        return [_("Free of charge")]
    how = facts["payment"] or _("the organisers will tell you how to pay")
    return [_("Fee: %(fee)s") % {"fee": rial(facts["fee"])}, _("Payment: %(how)s") % {"how": how}]


def changes_between(old: Facts, new: Facts) -> list[str]:
    """Describe the changes between two snapshots, ignoring past sessions."""
    were, are = coming(old), coming(new)
    found = []
    for key, row in were.items():
        if key not in are:
            found.append(_("Cancelled: %(when)s") % {"when": session_words(row)})
        elif are[key] != row:
            words = {"old": session_words(row), "new": session_words(are[key])}
            found.append(_("Changed from %(old)s to %(new)s") % words)
    found += [_("New: %(when)s") % {"when": session_words(row)} for key, row in are.items() if key not in were]
    if any(old[name] != new[name] for name in ("place", "city", "link")):
        found += place_lines(new)
    if fee_lines(old) != fee_lines(new):
        found += fee_lines(new)
    return found
