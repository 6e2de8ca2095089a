"""Running a machine: fixed histories for `make test-extended`, and a search for as long as `make simulate` asks."""

import os
import secrets
import sys
from contextlib import closing
from random import Random
from time import monotonic

import hypothesis
from hypothesis.stateful import run_state_machine_as_test

from tests.simulation.machine import SimulationError, Statistics
from tests.support.planner import plan_as_in_a_new_database


def simulate(machine_class):
    """Gives the statistics. ``SIMULATE_MINUTES``, ``SIMULATE_SEED`` and ``SIMULATE_SHRINK_SECONDS`` steer a search."""
    plan_as_in_a_new_database()
    statistics = Statistics()
    minutes = float(os.environ.get("SIMULATE_MINUTES") or 0)
    try:
        if minutes:
            search(machine_class, statistics, minutes)
        else:
            for seed in machine_class.seeds:
                play_seed(machine_class, statistics, seed)
    except SimulationError as error:
        shortest = shrink(machine_class, error, float(os.environ.get("SIMULATE_SHRINK_SECONDS") or 60))
        raise shortest from shortest.__cause__
    finally:
        say(statistics.report(machine_class))
    return statistics


def play_seed(machine_class, statistics, seed):
    """Without Hypothesis's generator, whose numbers depend on the constants in all modules that happen to be loaded."""
    numbers, machine = Random(seed), machine_class(statistics)
    try:
        for _ in range(machine_class.history_length):
            machine.step(numbers.randrange(2**32))
    finally:
        machine.teardown()


def search(machine_class, statistics, minutes):
    """One history for each seed, until the time is up."""
    seed, began = int(os.environ.get("SIMULATE_SEED") or secrets.randbelow(10**6)), monotonic()
    settings = hypothesis.settings(
        max_examples=2,  # the first is always the shortest possible
        stateful_step_count=machine_class.history_length,
        phases=[hypothesis.Phase.generate],
        suppress_health_check=list(hypothesis.HealthCheck),
        verbosity=hypothesis.Verbosity.quiet,
        derandomize=False,
        database=None,
        deadline=None,
    )
    while monotonic() - began < minutes * 60:
        say(f"{machine_class.__name__}: seed {seed}, after {monotonic() - began:.0f} s and {statistics.steps} steps")
        failures = []

        def start(failures=failures):
            if failures:  # Hypothesis repeats a failure to print it; shrinking does that more cheaply
                raise failures[0]
            return machine_class(statistics, on_failure=failures.append)

        try:
            run_state_machine_as_test(hypothesis.seed(seed)(start), settings=settings)
        except Exception:
            if not failures:
                raise
        if failures:
            say(f"Failed after {monotonic() - began:.0f} s and {statistics.steps} steps: {failures[0].signature[0]}")
            raise failures[0]
        seed += 1


def replay(machine_class, steps, check=None):
    """Run the steps that a failure printed, then its invariant. Steps that are not possible are left out."""
    with closing(machine_class()) as machine:
        for name, number in steps:
            machine.perform(name, number)
        if check:
            machine.check(*check)


def shrink(machine_class, error, seconds):
    """Leave out ever shorter runs of steps, for as long as the same failure remains."""
    ends = monotonic() + seconds

    def fails_without(places):
        nonlocal error
        if monotonic() > ends or not places:
            return False
        try:
            replay(machine_class, [step for at, step in enumerate(error.steps) if at not in places], error.check)
        except SimulationError as other:
            if other.signature == error.signature:
                error = other
                return True
        return False

    size = len(error.steps) // 2
    while size and monotonic() < ends:
        end = len(error.steps) - (error.check is None)
        while end > 0:
            fails_without(range(max(0, end - size), end))
            end = min(end - size, len(error.steps))
        size //= 2
    return error


def say(text):
    sys.stdout.write(f"\n{text}")
    sys.stdout.flush()
