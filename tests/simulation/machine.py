"""The base of every simulated cluster: weighted actions, invariants, a clock, the scheduler and the outbox.

Hypothesis draws one number for each step. The number chooses among the actions that are possible, by their weights, and
seeds the action's own choices. Hypothesis's rules have no weights, and without them hardly any history gets as far as a
closed year. A history is therefore a list of (action, number), which can be replayed and shortened.
"""

import datetime as dt
import io
import logging
import traceback
from collections import Counter, defaultdict
from contextlib import ExitStack, contextmanager, suppress
from random import Random
from time import process_time

import time_machine
from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.management import call_command
from django.db import connection, transaction
from django.db.models import QuerySet
from django.test import TestCase, override_settings
from django.test.utils import CaptureQueriesContext
from django.utils import timezone, translation
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, rule

from core.db.change_tracking import WRITE
from post.models import SetAside, SignOfLife
from post.tasks.date_check import accept_date
from post.tasks.worker import run_clock
from tests.simulation import outbox
from tests.simulation.browser import Browser, RefusedError

FOLLOW_UP_FACTOR = 7


class NotPossibleError(Exception):
    """The action has nothing to act on. Raised before it changes anything; another action is taken instead."""


class SimulationError(AssertionError):
    """``steps`` replay the history; ``check`` is the invariant that failed after it, or None if the last step did."""

    def __init__(self, machine, check, cause):
        self.steps, self.check = list(machine.steps), check
        own = [frame for frame in traceback.extract_tb(cause.__traceback__) if "site-packages" not in frame.filename]
        self.signature = (check[0] if check else self.steps[-1][0], type(cause), own[-1].filename, own[-1].lineno)
        story = "\n".join(f"{number:4}. {line}" for number, line in enumerate(machine.story, 1))
        replay = f"replay({type(machine).__name__}, {self.steps}, {check})"
        super().__init__(f"{self.signature[0]} failed after these steps:\n{story}\n{cause!r}\n\nAgain: {replay}")


def action(weight=1):
    """Mark a method as something that people do. Possible actions are chosen in proportion to their weights."""

    def mark(method):
        method.weight = weight
        return method

    return mark


def invariant(every=1):
    """Mark a method as a check that runs after every so many steps, and at the end. What it writes is rolled back."""

    def mark(method):
        method.every = every
        return method

    return mark


class Statistics:
    """How often each action succeeded or was refused, and which states were reached."""

    def __init__(self):
        self.done, self.reached, self.seconds = Counter(), Counter(), Counter()
        self.refused = defaultdict(Counter)

    @property
    def steps(self):
        return self.done.total() + sum(reasons.total() for reasons in self.refused.values())

    def report(self, machine_class):
        lines = [f"{self.steps} steps, {self.done.total()} accepted", f"{'action':36} done refused seconds"]
        for name in machine_class.marked("weight"):
            reasons = self.refused[name]
            usual = reasons.most_common(1)[0][0][:110] if reasons else ""
            lines.append(f"{name:35} {self.done[name]:5} {reasons.total():7} {self.seconds[name]:7.1f}  {usual}")
        lines += [f"{name:49} {self.seconds[name]:7.1f}" for name in machine_class.marked("every")]
        return "\n".join(
            [*lines, *(f"reached {count:5} times: {name}" for name, count in sorted(self.reached.items()))]
        )


class LoggedErrors(logging.Handler):
    """The scheduler and the worker log exceptions and go on."""

    def __init__(self):
        super().__init__(logging.ERROR)
        self.records = []

    def emit(self, record):
        self.records.append(record)

    def raise_first(self):
        for record in self.records:
            raise record.exc_info[1] if record.exc_info else AssertionError(record.getMessage())


class Simulation(RuleBasedStateMachine):
    """One history, in a transaction that is rolled back at its end."""

    starts_at = dt.datetime(2025, 4, 5, 6, 0, tzinfo=dt.UTC)
    language = settings.LANGUAGE_CODE  # of reverse() and of refusals
    follow_ups = {}  # for an action, those that could disturb its result: they are likelier in the next two steps
    history_length = 150
    seeds = (1, 2)  # the histories of `make test-extended`

    def __init__(self, statistics=None, on_failure=lambda error: None):
        super().__init__()
        self.statistics, self.on_failure = statistics or Statistics(), on_failure
        self.steps, self.story, self.sent = [], [], []
        self.browsers, self.random, self.serial = {}, Random(0), 0
        self.is_outbox_held = self.has_failed = False
        self.errors = LoggedErrors()
        with ExitStack() as stack:
            self.clock = stack.enter_context(time_machine.travel(self.starts_at, tick=False))
            stack.enter_context(override_settings(SMS_GATEWAY="tests.simulation.outbox.RecordingSms"))
            stack.enter_context(rolled_back())
            logging.getLogger().addHandler(self.errors)
            stack.callback(logging.getLogger().removeHandler, self.errors)
            self.set_up()
            self.close = stack.pop_all().close

    def set_up(self):
        """Build the cluster that each history starts from."""

    def on_sent(self, sent):
        """Check a message at the moment it leaves."""

    @classmethod
    def marked(cls, mark):
        methods = {name: getattr(cls, name) for name in dir(cls) if name not in dir(RuleBasedStateMachine)}
        return {name: getattr(method, mark) for name, method in methods.items() if hasattr(method, mark)}

    # Running

    @rule(number=st.integers(0, 2**32))
    def step(self, number):
        number = Random(f"{number} {len(self.steps)}").randrange(10**6)
        weights = self.marked("weight")
        for name in {name for last, _number in self.steps[-2:] for name in self.follow_ups.get(last, ())}:
            weights[name] *= FOLLOW_UP_FACTOR
        for name in sorted(weights, key=lambda name: Random(f"{number} {name}").expovariate(weights[name])):
            if self.perform(name, number):
                break
        for name, every in self.marked("every").items():
            if len(self.steps) % every == 0:
                self.check(name, number)

    def perform(self, name, number):
        """Run one action and then the outbox. False if it was not possible."""
        self.random = Random(number)
        self.steps.append((name, number))
        self.story.append(f"{self.today} {name}")
        with self.watching(name), TestCase.captureOnCommitCallbacks(execute=True):
            try:
                getattr(self, name)()
            except NotPossibleError:
                del self.steps[-1], self.story[-1]
                return False
            except (RefusedError, ValidationError) as refusal:
                self.statistics.refused[name][str(refusal)] += 1
                self.note(f"REFUSED {refusal}")
            else:
                self.statistics.done[name] += 1
            self.clock.shift(60)
            self.deliver()
        return True

    def check(self, name, number):
        now, self.random = timezone.now(), Random(number)
        with self.watching(name, check=(name, number)), rolled_back(), suppress(NotPossibleError):
            getattr(self, name)()
        self.clock.move_to(now)

    def check_all(self):
        for name in self.marked("every"):
            self.check(name, len(self.steps))

    @contextmanager
    def watching(self, name, check=None):
        began = process_time()
        try:
            with translation.override(self.language):
                yield
            self.errors.raise_first()
        except Exception as cause:
            self.has_failed = True
            error = SimulationError(self, check, cause)
            self.on_failure(error)
            raise error from cause
        finally:
            self.statistics.seconds[name] += process_time() - began

    def teardown(self):
        try:
            if not self.has_failed and len(self.steps) > 1:
                self.check_all()
        finally:
            self.close()

    @invariant(every=50)
    def deferred_constraints_hold(self):
        """No history is ever committed, so the database would not check them by itself."""
        connection.check_constraints()

    @invariant(every=50)
    def a_mistyped_date_changes_nothing(self):
        accept_date()
        self.clock.shift(dt.timedelta(days=self.pick([-365, -31, 31, 365])))
        with CaptureQueriesContext(connection) as queries:
            run_clock()
        written = {found["table"] for query in queries if (found := WRITE.match(query["sql"]))}
        assert written == {SignOfLife._meta.db_table}

    # For actions and invariants

    @property
    def today(self):
        return timezone.localdate()

    def pick(self, choices):
        """One of a queryset or a sequence. With none, the action is not possible."""
        choices = list(choices.order_by("pk") if isinstance(choices, QuerySet) else choices)
        self.require(choices)
        return self.random.choice(choices)

    def some(self, choices, most):
        choices = list(choices.order_by("pk") if isinstance(choices, QuerySet) else choices)
        return self.random.sample(choices, min(most, len(choices)))

    def chance(self, probability):
        return self.random.random() < probability

    def require(self, condition):
        if not condition:
            raise NotPossibleError

    def unique(self, prefix):
        """A word that occurs nowhere else, and is no part of another such word."""
        self.serial += 1
        return f"{prefix}{self.serial}x"

    def note(self, text):
        """Add a detail to this step's line in the story."""
        self.story[-1] += f"; {text}"

    def reach(self, state):
        self.statistics.reached[state] += 1

    def browser(self, user=None):
        key = user and user.pk
        if key not in self.browsers:
            self.browsers[key] = self.new_browser(user)
        return self.browsers[key]

    def new_browser(self, user=None):
        return Browser(user, before_request=lambda: self.clock.shift(1))

    def advance(self, **duration):
        """Move the clock on, then run the scheduler and the outbox."""
        self.clock.shift(dt.timedelta(**duration))
        self.run_scheduler()
        self.deliver()

    def run_scheduler(self):
        with suppress(SystemExit):  # the cause is logged
            call_command("tick", stdout=io.StringIO(), stderr=io.StringIO())
        self.errors.raise_first()
        assert not SetAside.objects.exists(), f"Background jobs failed: {list(SetAside.objects.values())}"

    def deliver(self):
        for sent in [] if self.is_outbox_held else outbox.deliver():
            self.sent.append(sent)
            self.on_sent(sent)

    @action(weight=1)
    def hold_messages(self):
        """As when the mail server is down: messages wait while the facts change."""
        self.require(not self.is_outbox_held)
        self.is_outbox_held = True

    @action(weight=6)
    def release_messages(self):
        self.require(self.is_outbox_held)
        self.is_outbox_held = False


@contextmanager
def rolled_back():
    with transaction.atomic():
        yield
        transaction.set_rollback(True)
