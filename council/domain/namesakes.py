"""Members who share a name. Only staff can tell whether two seats without accounts are one person's."""

import datetime as dt
from collections.abc import Iterable

from django.db.models import Max
from django.utils import translation

from council.domain.electorate import people_of
from council.models import Decision, Seat, SeatElection
from persian.text import search_key

Holder = Seat | SeatElection
Person = list[Holder]


def pending_appointments() -> list[SeatElection]:
    rows = SeatElection.objects.filter(decision__in=Decision.objects.undecided())
    return list(rows.select_related("institution", "decision__agenda_item__meeting").order_by("pk"))


def begins_by(appointment: SeatElection, last: dt.date | None) -> bool:
    return last is None or appointment.first_day(appointment.decision.decided_on) <= last


def find_namesakes(name: str, user_id: int | None, first: dt.date, last: dt.date | None = None) -> list[Holder]:
    """The seats and proposed appointments of that name and period, unless their accounts say who they are."""
    seats = Seat.objects.overlapping(first, last).select_related("institution").order_by("pk")
    holders: list[Holder] = [*seats, *(one for one in pending_appointments() if begins_by(one, last))]
    return [one for one in holders if search_key(one.person) == search_key(name) and not (user_id and one.user_id)]


def unused_number() -> int:
    """A ``namesake`` that nobody has, so that it still tells its holder apart after a change of name or term."""
    highest = [model.objects.aggregate(highest=Max("namesake"))["highest"] or 0 for model in (Seat, SeatElection)]
    return int(max(highest)) + 1


def find_person(holder: Holder, others: Iterable[Holder]) -> Person:
    """Those of ``others`` that count as the same person."""
    own = next(person for person in people_of([holder, *others]) if person[0] is holder)
    return list(own[1:])


def join_person(holder: Holder, person: Person, others: list[Holder]) -> None:
    """Make ``holder`` count as ``person``, who is among ``others``. Nothing is saved."""
    holder.namesake = person[0].namesake
    is_ambiguous = person[0] not in find_person(holder, others)
    if is_ambiguous and holder.user_id is None:  # two accounts share the name, and were never asked about
        holder.user_id = next((one.user_id for one in person if one.user_id), None)


def describe_person(person: Person) -> str:
    return " + ".join(one.description for one in person)


def listed_names(seat: Seat) -> tuple[str, str]:
    """``Seat.listed_name`` in Persian and English, for a text that is stored in both."""
    if not seat.has_namesake:
        return seat.person, seat.person_en
    with translation.override("fa"):
        persian = seat.listed_name
    with translation.override("en"):
        return persian, seat.listed_name


def distinguishing_facts(holder: Holder) -> tuple[str, str]:
    """The firm or else the institution, and the note. Lists cannot tell apart two people for whom they are equal."""
    firm = search_key(getattr(holder, "firm_name", ""))
    # By name, because an institution that a form or an import is about to add has no key yet.
    return firm or search_key(str(holder.institution or "")), search_key(holder.note)


def find_lookalike(holder: Holder, first: dt.date, last: dt.date | None, ignored: object = None) -> Holder | None:
    """Another person in that period whom nothing tells from ``holder``."""
    seats = Seat.objects.overlapping(first, last).order_by("pk")
    everybody: list[Holder] = [*seats, *(one for one in pending_appointments() if begins_by(one, last))]
    name = search_key(holder.person)
    named = [one for one in everybody if search_key(one.person) == name and one not in (holder, ignored)]
    return first_lookalike(holder, named)


def first_lookalike(holder: Holder, named: list[Holder]) -> Holder | None:
    """``named`` are the other holders of that name."""
    own = find_person(holder, named)
    facts = distinguishing_facts(holder)
    return next((one for one in named if one not in own and distinguishing_facts(one) == facts), None)
