"""Electing somebody to a seat, as the council's pages show it: the kind of decision, before and after its adoption."""

from django.db.models import Q
from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext_lazy as _

from council.domain.namesakes import listed_names
from council.models import Seat
from council.registries import subjects
from council.registries.effects import Kind
from council.services.elections import first_days


def election_kind():
    return Kind("elect_seat", _("appointment"), Q(seat_elections__isnull=False), election_url, order=90)


def election_url(decision):
    return f"{reverse('admin:council_seatelection_add')}?{urlencode({'decision': decision.pk})}"


def describe_elections(decision):
    """Whom the proposal puts on the council, as voters see it. One query."""
    for row in decision.seat_elections.select_related("institution", "replaces", "user").order_by("pk"):
        facts = [
            subjects.choice("role", _("role"), row.role, Seat.Role(row.role).label, in_minutes=True),
            subjects.flag("is_voting", _("has a vote"), value=row.is_voting, in_minutes=True),
            subjects.day("valid_from", _("start date"), row.valid_from, in_minutes=True),
        ]
        if row.institution:
            name = (row.institution.name, row.institution.name_en)
            facts.append(subjects.choice("institution", _("institution"), row.institution.key, name, in_minutes=True))
        if row.replaces:
            name = listed_names(row.replaces)
            facts.append(
                subjects.choice("replaces", _("takes over the seat of"), row.replaces_id, name, in_minutes=True)
            )
        if row.user:
            facts.append(subjects.choice("user", _("account"), row.user_id, _("Yes")))
        yield subjects.Item(f"elect/{row.pk}", _("Appoint to the council"), (row.person, row.person_en), facts)


def proposed_seats(decision, user):
    """Who is to come onto the council, and whose seat they take over. One query."""
    elections = list(decision.seat_elections.select_related("institution", "replaces").order_by("pk"))
    if not elections:
        return None
    removable = elections if user.has_perm("council.delete_seatelection") else []
    label = _("Delete the appointment of %(person)s")
    actions = [
        (label % {"person": row.person}, reverse("admin:council_seatelection_delete", args=[row.pk]))
        for row in removable
    ]
    return {"template": "council/elections.html", "context": {"elections": elections}, "actions": actions}


def elected_seats(decision, user):
    """The seats that an adopted decision opened, with the start dates that it gave. At most two queries."""
    seats = list(decision.elected_seats.select_related("institution").order_by("pk"))
    elections = {row.opened_seat_id: row for row in decision.seat_elections.all()} if seats else {}
    for seat in seats:
        election = elections.get(seat.pk)
        is_moved = election and seat.valid_from not in first_days(election, decision.adopted_on)
        seat.appointed_from = election.first_day(decision.adopted_on) if is_moved else seat.valid_from
    return {"template": "council/elected.html", "context": {"seats": seats}} if seats else None
