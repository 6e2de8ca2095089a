"""Keeping the seats of one person under one name."""

from django.db import transaction

from council.domain.namesakes import Holder
from council.models import Seat, SeatElection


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
