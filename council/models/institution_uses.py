"""Whether a public record names an institution. Each model's ``visible_to()`` says which of its rows are public."""

from typing import Any

from django.contrib.auth.models import AnonymousUser
from django.db.models import Exists, Model, OuterRef, Q
from simple_history.models import HistoricalChanges

# Parts of a meeting, which have no ``visible_to()``. An appointment becomes public as its seat.
PUBLIC_IF = {
    "council.Attendance": Q(meeting__state="published"),
    "council.Remark": Q(agenda_item__meeting__state="published"),
    "council.SeatElection": Q(opened_seat__isnull=False),
}


def named_in_public(institution: type[Model]) -> Q:
    condition = Q()
    for link in links_to(institution):
        rows = link.related_model.objects.filter(PUBLIC_IF.get(link.related_model._meta.label, Q()))
        public = rows.visible_to(AnonymousUser()) if hasattr(rows, "visible_to") else rows
        condition |= Q(Exists(public.filter(**{link.field.name: OuterRef("pk")})))
    return condition


def links_to(institution: type[Model]) -> list[Any]:
    """Without earlier versions, and without the tables behind many-to-many fields."""
    fields: Any = institution._meta.get_fields(include_hidden=True)
    links = [field for field in fields if field.auto_created and not field.concrete]
    return [link for link in links if not is_auxiliary(link.related_model)]


def is_auxiliary(model: type[Model]) -> bool:
    return bool(model._meta.auto_created) or issubclass(model, HistoricalChanges)
