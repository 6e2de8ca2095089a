"""The members that nothing reached in a year, and whom to ring at each."""

import datetime as dt
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.db.models import Max, Q

from accounts.models import User
from council.models import ProgramYear
from members.domain.contacts import current_contact
from members.models import Firm
from persian.cities import canonical_city, city_spellings, stored_cities
from persian.contacts import read_phone, tidy
from persian.jalali import today, year_bounds, year_of
from reach.domain.sources import sources
from reach.models import Visit


@dataclass(frozen=True)
class Row:
    """``last_reached`` lies before the list's year. ``call`` is the newest one, of any year."""

    firm: Firm
    person: str
    phone: str
    last_reached: dt.date | None
    call: Visit | None


def list_years() -> dict[int, tuple[dt.date, dt.date]]:
    """The first and last day of each programme year that has begun, newest first. This year is always there."""
    this_year = year_of(today())
    begun = ProgramYear.objects.filter(start__lte=today()).order_by("-year")
    return {this_year: year_bounds(this_year)} | {year.year: (year.start, year.end) for year in begun}


class CallList:
    """The active members who had joined by ``last`` and were not reached from ``first`` to ``last``.

    Only the bids that ``user`` may read count. ``query`` is part of a name or city.
    """

    def __init__(self, user: User, first: dt.date, last: dt.date, query: str = "") -> None:
        self.user = user
        self.first = first
        self.last = min(last, today())
        self.members = Firm.objects.visible_to(user).members_on(self.last).filter(matching(query))
        self.last_reached = self.find_last_reached()

    def find_last_reached(self) -> dict[int, dt.date]:
        parts = [
            source.between(dt.date.min, self.last).values_list("reached").annotate(Max("day"))
            for source in sources(self.user)
        ]
        return dict(sorted(parts[0].union(*parts[1:]).order_by()))

    def keys(self) -> list[int]:
        """Those never reached come first, then the longest ago."""
        members = self.members.order_by("active_since", "sort_text", "pk").values_list("pk", flat=True)
        days = {pk: self.last_reached.get(pk, dt.date.min) for pk in members}
        return sorted((pk for pk, day in days.items() if day < self.first), key=days.__getitem__)

    def firms(self) -> Any:
        """The same members as a queryset, by name."""
        reached = [pk for pk, day in self.last_reached.items() if day >= self.first]
        return self.members.exclude(pk__in=reached).order_by("sort_text", "pk")

    def rows(self, keys: Iterable[int]) -> list[Row]:
        keys = list(keys)
        firms = Firm.objects.with_people().in_bulk(keys)
        calls = Visit.objects.visible_to(self.user).calls().filter(firm__in=keys).order_by("visited_on", "pk")
        newest = {call.firm_id: call for call in calls}
        return [Row(firms[pk], *whom_to_ring(firms[pk]), self.last_reached.get(pk), newest.get(pk)) for pk in keys]


def matching(query: str) -> Q:
    if not query:
        return Q()
    wanted = {query.casefold(), canonical_city(query)}
    names = {city: "\n".join(city_spellings(city)).casefold() for city in stored_cities(Firm.objects.all())}
    cities = [city for city, spellings in names.items() if any(text in spellings for text in wanted)]
    return Q(name__icontains=query) | Q(name_en__icontains=query) | Q(city__in=cities)


def whom_to_ring(firm: Any) -> tuple[str, str]:
    """The name and number of the firm's contact, else of a representative. Never of somebody who has left it."""
    contact = current_contact(firm, firm.representatives.all())
    with_mobile = [row.user for row in firm.people if row.user.mobile]
    if contact.phone or not with_mobile:
        return contact.name, contact.phone
    return with_mobile[0].full_name, tidy(read_phone, with_mobile[0].mobile)
