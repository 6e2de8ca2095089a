"""What elections and ballots register with the rest of the portal."""

import datetime as dt
from collections.abc import Iterator

from django.db.models import QuerySet
from django.urls import reverse

from accounts.domain import roles
from accounts.models import User
from accounts.registries import address_changes, affiliations, role_terms, waiting
from accounts.registries.affiliations import Affiliation
from core.db.subqueries import compiled_daily
from core.governance import gettext as _
from council.domain.vacancies import vacant_seats
from council.domain.voters import open_papers
from council.hooks import data_checks, erasing
from council.hooks.elections import describe_elections
from council.models import Seat
from council.registries import redating, subjects
from council.services.elections import follow_date, move_elections
from council.views.desk.reading import seats_of
from filing import access
from filing.data_checks import register as register_check
from persian.jalali import today


def ballots_to_vote_in(user: User) -> list[waiting.WaitingItem]:
    """For the dashboard of a member who also works in the admin. One query, two for a member with a vote."""
    count = sum(not paper.choice for paper in open_papers(user, seats_of(user), with_proposals=False))
    url = f"{reverse('council:desk')}#h-ballots"
    return (
        [waiting.WaitingItem(count, _("Proposals awaiting your vote"), url, kind=waiting.Kind.PERSON)] if count else []
    )


def seats_to_fill(user: User) -> list[waiting.WaitingItem]:
    """For those who call meetings. One query."""
    seats = vacant_seats(today()) if user.has_perm("council.call_meeting") else []
    if not seats:
        return []
    url = f"{reverse('admin:council_seat_changelist')}?held=vacant"
    title = _("Seats that ended without a successor")
    names = _(", ").join(map(str, seats))
    return [waiting.WaitingItem(len(seats), title, url, names, kind=waiting.Kind.LATE)]


@compiled_daily
def unseated_supervisors() -> QuerySet[User]:
    seats = Seat.objects.filter(user__isnull=False)
    continuing = seats.overlapping(today() + dt.timedelta(days=1))
    people = User.objects.filter(is_active=True, groups__name=roles.SUPERVISOR, pk__in=seats.values("user"))
    return people.exclude(pk__in=continuing.values("user"))


def former_supervisors(user: User) -> list[waiting.WaitingItem]:
    """From their seat's last day, for those who can remove a role or end a seat. One query."""
    may_remove = user.has_perm("accounts.change_user")
    if not (may_remove or user.has_perm("council.change_seat")):
        return []
    title = _("%(person)s still has the supervisor’s role")
    hint = _("The role does not end with the seat. An administrator can remove it.")
    help_url = reverse("admin:help_page", args=["leaving"])
    items = []
    for person in unseated_supervisors().order_by("pk"):
        url = reverse("admin:accounts_user_change", args=[person.pk]) if may_remove else help_url
        items.append(waiting.WaitingItem(1, title % {"person": person}, url, hint, kind=waiting.Kind.LATE))
    return items


def seats_and_institutions(user: User) -> Iterator[Affiliation]:
    for seat in user.seats.all():
        yield Affiliation(_("the seat of %(person)s") % {"person": seat.shown_person}, seat.has_ended(today()))
    for agent in user.agencies.select_related("institution"):
        yield Affiliation(str(agent.institution), agent.left_at is not None)


def register() -> None:
    """Called in ``AppConfig.ready()``."""
    subjects.register("elections", describe=describe_elections, move=move_elections, order=90)
    waiting.register(11, ballots_to_vote_in, is_cacheable=True)
    waiting.register(12, seats_to_fill, is_cacheable=True)
    waiting.register(12, former_supervisors, is_cacheable=True)
    address_changes.register("seats", erasing.follow_address)
    affiliations.register("council", seats_and_institutions)
    access.register_withheld_readers("seats", lambda user: Seat.objects.in_force(today()).filter(user=user))
    role_terms.register(roles.COUNCIL_MEMBER, lambda: Seat.objects.former_holders(today()))
    redating.register("seats", follow_date)
    for check in data_checks.CHECKS:
        register_check(check)
