"""A course played by chance against a model in plain Python: every act that moves a place.

The model keeps lists and knows no database; after each step every row, deadline and counter must be as it says.
"""

import copy
import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    invariant,
    precondition,
    rule,
    run_state_machine_as_test,
)

from members.models import Firm
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings as make
from tests.trainings.plain_course import (
    BEGIN,
    CLOSES,
    FIRM_OF,
    FIRST,
    LIVE,
    OPENS,
    PEOPLE,
    QUOTA,
    RESULTS,
    SHARE,
    Model,
    NotAllowedError,
)
from trainings.models import Certificate, Course, Enrolment
from trainings.services import courses, places
from trainings.services.attendance import record_attendance
from trainings.services.certificates import CertificateRefused, issue_certificate

pytestmark = pytest.mark.release
RUNS, STEPS = 50, 12  # a wrong rule is mostly found within ten
PHASES = [Phase.generate, Phase.shrink]  # to explain a failure would take many minutes more
person, place = st.integers(0, PEOPLE - 1), st.integers(0, 9)


class Places(RuleBasedStateMachine):
    """The services beside the model. ``cast``: the people and firms that stand through all runs."""

    cast = None
    clock = None

    def __init__(self):
        super().__init__()
        self.run = transaction.atomic()
        self.run.__enter__()
        self.clock["now"] = BEGIN
        self.model, self.is_settled = Model(), True
        self.course = make.course(
            seats=2, days=(7, 8), opens_on=OPENS, closes_on=CLOSES, offer_hours=48, firm_quota=QUOTA,
            attendance_share=SHARE,
        )  # fmt: skip
        self.sessions = list(self.course.sessions.all())

    def teardown(self):
        transaction.set_rollback(True)
        self.run.__exit__(None, None, None)

    def both(self, play, service):
        """The act in the model and in the portal: both do it, or both refuse it and nothing has changed."""
        after, is_allowed = copy.deepcopy(self.model), True
        try:
            play(after)
        except NotAllowedError:
            is_allowed = False
        else:
            self.model = after
        try:
            service()
        except ValidationError, CertificateRefused:
            assert not is_allowed
        else:
            assert is_allowed
        return is_allowed

    def row(self, at):
        return Enrolment.objects.get(course=self.course, number=at + 1)

    def moves(self, at, play, service, **facts):
        """An act on one row."""
        at %= len(self.model.rows)
        row = self.row(at)
        return self.both(lambda model: play(model, model.rows[at]), lambda: service(enrolment=row, **facts))

    @initialize(people=st.lists(person, min_size=3, max_size=5, unique=True))
    def some_are_there(self, people):
        """Chance alone would seldom fill a course and its wait list."""
        for who in people:
            self.enrol(who, "staff")

    @rule(who=person, door=st.sampled_from(Enrolment.Door.values))
    def enrol(self, who, door):
        firm = FIRM_OF[who]
        facts = {"learner": self.cast["people"][who], "firm": None if firm is None else self.firm(firm)}
        done = self.both(
            lambda model: model.enrol(who, door), lambda: places.enrol(course=self.course, door=door, **facts)
        )
        self.is_settled = done or self.is_settled

    def firm(self, at):
        return Firm.objects.get(pk=self.cast["firms"][at].pk)

    @rule(at=place)
    def withdraw(self, at):
        self.moves(at, Model.withdraw, places.withdraw)

    @rule(at=place)
    def accept(self, at):
        at %= len(self.model.rows)
        row, is_taken = self.row(at), self.model.accept(self.model.rows[at])
        try:
            places.accept_offer(enrolment=row)
        except ValidationError:
            assert not is_taken
        else:
            assert is_taken

    @rule(at=place, adds_place=st.booleans())
    def promote(self, at, adds_place):
        play = lambda model, row: model.promote(row, adds_place)  # noqa: E731
        self.moves(at, play, places.promote, by=self.cast["by"], adds_place=adds_place)

    @rule(seats=st.integers(0, 5))
    def seats(self, seats):
        done = self.both(
            lambda model: model.change_seats(seats),
            lambda: places.change_seats(course=self.course, seats=seats, by=self.cast["by"]),
        )
        self.is_settled = done or self.is_settled

    @rule(at=st.integers(0, 1))
    def firm_comes_or_goes(self, at):
        self.model.active[at] = not self.model.active[at]
        state = Firm.State.ACTIVE if self.model.active[at] else Firm.State.SUSPENDED
        Firm.objects.filter(pk=self.cast["firms"][at].pk).update(state=state)
        self.is_settled = False

    @rule(hours=st.sampled_from([1, 20, 30, 48, 72]))
    def time_passes(self, hours):
        self.model.now += dt.timedelta(hours=hours)
        self.clock["now"] = self.model.now

    @rule()
    def tick(self):
        self.model.tick()
        courses.start_courses()
        places.settle_courses()
        self.is_settled = True

    @precondition(lambda self: self.model.day >= FIRST - dt.timedelta(1) and self.model.rows)
    @rule(session=st.integers(0, 1), there=st.sets(place))
    def attend(self, session, there):
        inside = [at for at, row in enumerate(self.model.rows) if row.state == "confirmed"]
        marks = {at: at in there for at in inside or [0]}
        keys = {self.row(at).pk: mark for at, mark in marks.items()}
        self.both(
            lambda model: model.attend(session, marks),
            lambda: record_attendance(session=self.sessions[session], marks=keys, by=self.cast["by"]),
        )

    @precondition(lambda self: self.model.day >= FIRST)
    @rule()
    def close(self):
        self.both(Model.close, lambda: courses.close_course(course=self.course, by=self.cast["by"]))

    @rule(data=st.data())
    @precondition(lambda self: self.model.day >= FIRST and self.model.rows)
    def the_end_comes_with_full_lists(self, data):
        """The way to results is long: chance alone would seldom walk it."""
        self.clock["now"] = self.model.now = max(self.model.now, BEGIN + dt.timedelta(days=8))
        self.tick()
        for session in (0, 1):
            self.attend(session, data.draw(st.sets(place)))
        self.close()
        for at in range(len(self.model.rows)):
            self.certify(at)

    @rule(at=place)
    def certify(self, at):
        at %= len(self.model.rows)
        row = self.row(at)
        self.both(lambda model: model.certify(at), lambda: issue_certificate(enrolment=row, by=self.cast["by"]))

    @invariant()
    def every_row_is_as_the_model_says(self):
        found = Enrolment.objects.filter(course=self.course).order_by("number")
        people = [learner.pk for learner in self.cast["people"]]
        assert list(found.values_list("number", "learner_id", "state", "offered_until")) == [
            (number, people[row.person], row.state, row.until) for number, row in enumerate(self.model.rows, 1)
        ]

    @precondition(lambda self: self.model.state == "closed")
    @invariant()
    def who_completed_it_is_certified(self):
        certified = Certificate.objects.filter(enrolment__course=self.course)
        numbers = certified.values_list("enrolment__number", flat=True)
        assert sorted(numbers) == sorted(at + 1 for at in self.model.certified)

    @invariant()
    def places_are_never_oversold(self):
        course = Course.objects.get(pk=self.course.pk)
        assert (course.state, course.seats, course.taken) == (self.model.state, self.model.seats, self.model.taken)
        assert course.taken <= course.seats

    @invariant()
    def nobody_is_there_twice(self):
        there = [row.person for row in self.model.rows if row.state in LIVE + RESULTS]
        assert len(there) == len(set(there))

    @invariant()
    def the_queue_goes_in_its_order(self):
        alone = [(at, row.state) for at, row in enumerate(self.model.rows) if FIRM_OF[row.person] is None]
        offered = [at for at, state in alone if state == "offered"]
        assert all(at < later for at in offered for later, state in alone if state == "waiting")

    @invariant()
    def no_place_is_free_while_somebody_waits_who_may_have_it(self):
        is_settled = self.is_settled and not self.model.is_last_call
        if is_settled and self.model.state == "open" and self.model.day < FIRST and self.model.queue():
            assert self.model.taken == self.model.seats


@pytest.fixture
def machine(db, monkeypatch):
    """Letters and the book have their own tests; here they would take most of the time."""
    clock = {"now": BEGIN}
    monkeypatch.setattr(timezone, "now", lambda: clock["now"])
    for module in (places, courses):
        monkeypatch.setattr(module, "tell", lambda *args, **kwargs: None)
        monkeypatch.setattr(module, "tell_many", lambda *args, **kwargs: None)
        monkeypatch.setattr(module, "record_change", lambda *args, **kwargs: None)
    build.cluster()
    build.institution("provider", "مرکز آموزش آزمایشی")
    firms = [build_firms.firm() for _firm in range(2)]
    cast = {"people": [make.learner() for _person in range(PEOPLE)], "firms": firms, "by": build.user()}
    return type("PlacesOfOneTest", (Places,), {"cast": cast, "clock": clock})


@pytest.mark.long
def test_the_services_do_what_a_plain_model_does(machine):
    steady = settings(max_examples=RUNS, stateful_step_count=STEPS, derandomize=True, deadline=None, phases=PHASES)
    run_state_machine_as_test(machine, settings=steady)
