"""The harness finds a planted fault, shortens its history, and leaves nothing behind."""

import pytest
from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.urls import path

from council.models import Institution
from post.services import send_later
from tests.simulation.machine import Simulation, SimulationError, action, invariant
from tests.simulation.running import replay, simulate
from tests.support import build

urlpatterns = [path("broken/", lambda request: HttpResponse(status=500))]


class Small(Simulation):
    history_length = 40

    @action(weight=3)
    def add(self):
        self.note(build.institution(name=self.unique("name")).name)

    @action()
    def refuse(self):
        self.pick(Institution.objects.all())
        raise ValidationError("No.")


class Faulty(Small):
    @invariant(every=20)
    def there_are_fewer_than_three(self):
        assert Institution.objects.count() < 3


class Writing(Simulation):
    @action()
    def write(self):
        for channel, to, body in ("mail", "a@example.org", "https://portal.example/en/."), ("sms", "09121234567", "Hi"):
            send_later(key=self.unique("key"), channel=channel, to=to, subject="News", body=body)

    @action()
    def open_a_broken_page(self):
        self.browser().get("/broken/")


@pytest.fixture(autouse=True)
def _fixed_histories(db, monkeypatch):
    for name in ("SIMULATE_MINUTES", "SIMULATE_SHRINK_SECONDS"):
        monkeypatch.delenv(name, raising=False)


def test_the_same_seeds_give_the_same_histories_and_leave_no_rows():
    first, second = simulate(Small), simulate(Small)
    assert (first.done, first.refused) == (second.done, second.refused)
    assert (first.steps, bool(first.refused["refuse"])) == (80, True)
    assert not Institution.objects.exists()


@pytest.mark.parametrize("minutes", ["", "5"])
def test_a_failure_is_shortened_to_the_steps_that_cause_it(monkeypatch, minutes):
    monkeypatch.setenv("SIMULATE_MINUTES", minutes)
    monkeypatch.setenv("SIMULATE_SEED", "1")
    with pytest.raises(SimulationError, match=r"3\. 2025-04-05 add; name3x\n") as failure:
        simulate(Faulty)
    assert [name for name, _number in failure.value.steps] == ["add"] * 3
    with pytest.raises(SimulationError):
        replay(Faulty, failure.value.steps, failure.value.check)


def test_held_messages_leave_when_they_are_released():
    machine = Writing()
    try:
        machine.perform("hold_messages", 1)
        machine.perform("write", 1)
        machine.advance(days=1)
        assert machine.sent == []
        machine.perform("release_messages", 1)
        assert [(sent.to, sent.links) for sent in machine.sent] == [
            ("a@example.org", ["/en/"]),
            ("09121234567", []),
        ]
    finally:
        machine.close()


@pytest.mark.urls(__name__)
def test_a_server_error_is_a_failure():
    with pytest.raises(SimulationError, match="answers 500"):
        replay(Writing, [("open_a_broken_page", 1)])
