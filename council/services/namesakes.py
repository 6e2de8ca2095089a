"""Keeping the seats of one person under one name, and those of two people of one name apart."""

from django.db import transaction

from council.domain.electorate import people_of, shared_names
from council.domain.namesakes import Holder
from council.models import Seat, SeatElection
from persian.text import search_key


@transaction.atomic
def copy_name(*, source: Seat, holders: list[Holder]) -> None:
    """Seats remember their former name. An appointment keeps the name that is being voted on."""
    others = [one.pk for one in holders if not isinstance(one, SeatElection)]
    for seat in Seat.objects.select_for_update().filter(pk__in=others).order_by("pk"):
        seat.former_names = list(dict.fromkeys([*seat.former_names, seat.person]))
        seat.person = source.person
        seat.namesake = source.namesake
        seat.row_version += 1
        seat.save(update_fields=["former_names", "person", "namesake", "row_version"])


def mark_namesakes() -> None:
    """Update ``Seat.is_name_shared``. Call it after adding, editing or deleting a seat."""
    seats = list(Seat.objects.only("person", "user", "namesake", "is_name_shared"))
    shared = shared_names(people_of(seats))
    for seat in seats:
        is_shared = search_key(seat.person) in shared
        if seat.is_name_shared != is_shared:
            Seat.objects.filter(pk=seat.pk).update(is_name_shared=is_shared)
