"""Editions frozen at once by workers with connections of their own: the chain never forks, nothing is frozen twice.

The workers stop at a gate, so that each has read the chain before any of them writes: the worst moment is met always.
"""

from contextlib import contextmanager

import pytest
from django.db import connection
from django.utils import timezone

from editions.models import EditionFile, EditionJob, YearEdition
from editions.services import begin_edition, freezing
from editions.services.freezing_jobs import begin_freezing, run_waiting
from editions.services.verifying import faults
from filing.models import StateChange
from post.tasks.leases import LEASE
from tests.concurrency.gate import PATIENCE, Gate
from tests.editions.build_editions import cheap_files
from tests.support import build

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.race]
UNIQUE = {"yearedition_place_once_a_chain", "yearedition_one_successor"}


def ordered(*years):
    """An edition in preparation of each closed year, without a plan, and its order to the worker."""
    build.cluster()
    by = build.user()
    jobs = []
    for number in years:
        edition = begin_edition(year=build.year(number, state="closed"), by=by)
        jobs.append(begin_freezing(edition=edition, by=by))
    return jobs


@pytest.fixture(autouse=True)
def cheap(monkeypatch):
    monkeypatch.setattr(freezing, "made_files", cheap_files)


@pytest.fixture
def gate(monkeypatch):
    """It stands between reading the document and writing the edition, every guard in place."""
    with Gate() as made:
        monkeypatch.setattr(freezing, "keep", made.before(freezing.keep))
        yield made


def at_the_gate(gate):
    """A worker that took an order and came to the gate; the next one finds the order taken."""
    worker = gate.begin(run_waiting)
    gate.hold(1)
    return worker


def ended(*workers):
    """Once they came to their ends; a fault of theirs is raised here."""
    assert [one.result(PATIENCE) for one in workers] == [1] * len(workers)


def states(jobs):
    return [EditionJob.objects.get(pk=job.pk).state for job in jobs]


def chain():
    return list(YearEdition.objects.frozen().order_by("place", "pk").values_list("place", "previous", "sha256"))


def test_three_years_frozen_at_once_stand_in_one_chain(gate, caplog):
    jobs = ordered(1401, 1402, 1403)

    workers = [at_the_gate(gate) for _job in jobs]  # each has read an empty chain and made its files
    gate.open()
    ended(*workers)

    assert states(jobs) == ["done"] * 3
    assert "Traceback" not in caplog.text
    (one, two, three), hashes = chain(), [row[2] for row in chain()]
    assert (one[:2], two[:2], three[:2]) == ((1, ""), (2, hashes[0]), (3, hashes[1]))
    assert list(faults()) == []


def test_one_year_ordered_twice_is_frozen_once(gate, caplog):
    """The lease of the first worker ran out while it was at it, so another one took the order."""
    [job] = ordered(1403)

    slow = at_the_gate(gate)
    EditionJob.objects.filter(pk=job.pk).update(claimed_at=timezone.now() - 2 * LEASE)
    quick = at_the_gate(gate)
    gate.open()
    ended(slow, quick)

    [edition] = YearEdition.objects.all()
    assert "Traceback" not in caplog.text  # the second one is told, and no trigger has to stop it
    assert chain() == [(1, "", edition.sha256)]
    assert StateChange.objects.filter(model="editions.yearedition", new="frozen").count() == 1
    assert EditionFile.objects.count() == len({*EditionFile.objects.values_list("kind", "language")})
    assert list(faults()) == []


@contextmanager
def without_unique():
    """The last guard taken off the table, as long as the test runs."""
    dropped = [one for one in YearEdition._meta.constraints if one.name in UNIQUE]
    with connection.schema_editor() as editor:
        for one in dropped:
            editor.remove_constraint(YearEdition, one)
    try:
        yield
    finally:
        remove_editions()
        with connection.schema_editor() as editor:
            for one in dropped:
                editor.add_constraint(YearEdition, one)


def remove_editions():
    EditionFile.objects.all()._raw_delete(EditionFile.objects.db)
    EditionJob.objects.all().delete()
    YearEdition.objects.all().delete()


def two_without_the_lock(monkeypatch):
    """Two years, each of whose workers sees the end of the chain before the other one writes.

    Nobody holds the chains, and the gate stands where each has read the chain's end. SQLite has one writer at a time:
    there the second begins when the first has written.
    """
    jobs = ordered(1402, 1403)
    with Gate() as gate:
        monkeypatch.setattr(freezing, "hold_chains", lambda: None)
        monkeypatch.setattr(freezing, "tail_of", gate.after(freezing.tail_of))
        if connection.vendor == "postgresql":
            workers = [at_the_gate(gate) for _job in jobs]  # both have read the chain for their documents
            gate.let_through()
            gate.hold(2)  # both have found it unchanged and write next
            gate.open()
            ended(*workers)
        else:
            gate.open()
            for _job in jobs:
                ended(gate.begin(run_waiting))
    return jobs


def test_without_lock_and_unique_the_chain_forks(monkeypatch):
    """The negative control."""
    with without_unique():
        jobs = two_without_the_lock(monkeypatch)

        assert states(jobs) == ["done", "done"]
        if connection.vendor == "postgresql":
            assert [row[:2] for row in chain()] == [(1, ""), (1, "")]
            assert len(list(faults())) == 2  # the place and the hash before of the second one
        else:
            assert [row[0] for row in chain()] == [1, 2]


def test_without_the_lock_unique_refuses_the_fork(monkeypatch, caplog):
    jobs = two_without_the_lock(monkeypatch)

    if connection.vendor == "postgresql":
        assert sorted(states(jobs)) == ["done", "failed"]
        assert "yearedition_place_once_a_chain" in caplog.text or "yearedition_one_successor" in caplog.text
        assert [row[:2] for row in chain()] == [(1, "")]
    else:
        assert states(jobs) == ["done", "done"]
    assert list(faults()) == []
