"""Members who come, go, change their names and addresses, and are erased."""

from itertools import combinations

from django.apps import apps
from django.contrib.auth import get_user_model
from django.db import models

from accounts.domain import roles
from accounts.registries.personal_data import pseudonymise_user
from council import services
from council.domain.electorate import electors_of
from council.domain.vacancies import vacant_seats
from council.models import Institution, Seat, SeatElection
from post.models import Message
from tests.accounts.addresses import change_email, sign_in
from tests.conftest import group_key
from tests.simulation.browser import RefusedError
from tests.simulation.council.records import admin_url
from tests.simulation.machine import action, invariant
from tests.support import build


class PeopleActions:
    def new_member(self, **fields):
        """The account's name is private; the name on a seat is public."""
        name = self.unique("Account")
        user = build.user(name, is_staff=True, language="en", **{"email": f"{name}@example.org".lower()} | fields)
        user.groups.add(group_key(roles.COUNCIL_MEMBER))
        self.personal[user.pk] = [name, user.email or user.mobile]
        return user

    def member(self):
        user = self.pick(get_user_model().objects.filter(pk__in=self.personal, is_active=True))
        self.note(user.full_name)
        return user

    def edit_seat(self, seat, **values):
        self.note(f"{seat.person}: {values}")
        self.submit(admin_url("council_seat_change", seat.pk), "valid_to", values, user=self.staff)

    def sitting(self):
        return Seat.objects.filter(valid_to=None)

    @action(weight=1.5)
    def propose_election(self):
        replaced = self.pick(self.sitting().filter(role="actor")) if self.sitting().count() > 5 else None
        decision, person = self.new_proposal(), self.unique("Person")
        first_day = self.day_in(10, 40) if self.chance(0.3) else None
        election = SeatElection(
            decision=decision,
            person=person,
            role="actor",
            user=self.new_member(),
            replaces=replaced,
            valid_from=first_day,
        )
        self.note(f"{person} for {replaced and replaced.person} from {first_day}")
        services.propose_election(election=election, by=self.facilitator)
        self.link(decision, "elect", person, {"first_day": first_day})

    @action(weight=3)
    def join(self):
        self.require(self.sitting().count() < 6)
        seat = build.seat(self.unique("Person"), user=self.new_member(), valid_from=self.day_in(-20, 10))
        self.note(f"{seat.person} from {seat.valid_from}")

    @action(weight=1.5)
    def add_seat_of_the_same_name(self):
        """A member's second seat, or a namesake's. ``holders`` has the first seat of each seat's holder."""
        self.require(self.sitting().count() < 9)
        first = self.pick(self.sitting().filter(role="actor"))
        is_same = self.chance(0.3)
        self.note(f"{first.person}, {'the same person' if is_same else 'another person'}")
        typed = {
            "person": first.person,
            "role": "actor",
            "valid_from": self.today,
            "note": f"No. {Seat.objects.count()}",
        }
        page = self.browser(self.staff).open(admin_url("council_seat_add")).form("person").submit(typed)
        answers = page.tree.xpath("//input[@type='radio'][@name='which_person']/@value")
        assert answers, "Nobody asked whether it is the same person"
        self.require(not is_same or f"seat-{first.pk}" in answers)
        page.form("person").submit({"which_person": f"seat-{first.pk}" if is_same else "other"}).accepted()
        added = Seat.objects.latest("pk")
        self.holders[added.pk] = self.holders.get(first.pk, first.pk) if is_same else added.pk
        self.reach("second seat" if is_same else "namesake")

    @invariant(every=5)
    def each_person_has_one_vote(self):
        seats = list(Seat.objects.in_force(self.today).voting().order_by("pk"))
        counted = {seat: elector for elector in electors_of(seats, {}) for seat in elector.seats}
        for one, other in combinations(seats, 2):
            is_same = self.holders.get(one.pk, one.pk) == self.holders.get(other.pk, other.pk)
            if one.person == other.person:
                assert (counted[one] is counted[other]) == is_same, f"{one.person} is miscounted"

    @action(weight=2.5)
    def end_seat(self):
        self.require(self.sitting().count() > 4)
        seat = self.pick(self.sitting())
        last_day = max(seat.valid_from, self.day_in(-15, 10))
        self.edit_seat(seat, valid_to=last_day, is_abolished="on" if last_day.day % 3 == 0 else None)

    @invariant(every=10)
    def council_never_shrinks_unnoticed(self):
        seats, vacant = Seat.objects.voting(), vacant_seats(self.today)
        assert not [seat for seat in vacant if seat.is_abolished or seat.is_in_force(self.today)]
        founders = seats.filter(valid_from=seats.earliest("valid_from").valid_from, is_abolished=False)
        accounted = seats.in_force(self.today) | seats.filter(is_abolished=True)
        assert accounted.count() + len(vacant) >= founders.count()

    @action(weight=1)
    def rename_seat(self):
        seat = self.pick(self.sitting())
        self.edit_seat(seat, person=f"Dr {seat.person}" if self.chance(0.7) else self.unique("Person"))

    @action(weight=1)
    def rename_institution(self):
        institution, name = self.pick(Institution.objects.all()), self.unique("Institution")
        self.submit(admin_url("council_institution_change", institution.pk), "name", {"name": name}, user=self.staff)

    @action(weight=1.5)
    def change_address(self):
        user, address = self.member(), f"{self.unique('moved')}@example.org"
        self.require(user.email)
        client = self.new_browser().client
        sign_in(client, user)
        change_email(client, address)
        user.refresh_from_db()
        if user.email != address:
            raise RefusedError("The address was not changed.")
        self.personal[user.pk].append(address)

    @action(weight=0.5)
    def close_account(self):
        url = admin_url("accounts_user_change", self.member().pk)
        self.submit(url, "is_active", {"is_active": None}, user=self.administrator)

    @action(weight=0.4)
    def erase(self):
        user = self.member()
        own = self.personal.pop(user.pk)
        before = data_of_others(user, own)
        pseudonymise_user(user=user, by=self.administrator)
        assert data_of_others(user, own) == before
        self.erased += own
        self.erased_data_is_nowhere()

    def erased_data_is_nowhere(self):
        for model in apps.get_models():
            columns = [one.name for one in model._meta.concrete_fields if isinstance(one, TEXT_FIELDS)]
            rows = str(list(model._base_manager.values_list(*columns))) if columns else ""
            found = [word for word in self.erased if word in rows]
            assert not found, f"{found} is still in {model._meta.label}"


TEXT_FIELDS = (models.CharField, models.TextField, models.JSONField)


def data_of_others(user, addresses):
    others = [
        get_user_model().objects.exclude(pk=user.pk),
        Seat.objects.exclude(user=user),
        Message.objects.exclude(to__in=addresses).exclude(owner=user).exclude(author=user).filter(owner__isnull=False),
    ]
    return [list(rows.order_by("pk").values()) for rows in others]
