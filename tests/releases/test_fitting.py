"""The maintenance page is shown when the release before could not write, and only then."""

import pytest
from django.db import models
from django.db.migrations import RunPython, RunSQL
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.state import ModelState

from filing.append_only import ForbidUpdate
from ops.upgrade.pending_migrations import NEEDS_REST, needs_rest
from tests.releases.fitting import faults_of, misfits, unseen
from tests.releases.stored import RELEASES


@pytest.mark.long
@pytest.mark.sqlite  # no database is involved
def test_the_upgrade_names_each_migration_that_an_earlier_release_cannot_live_with():
    loader = MigrationLoader(None)
    found = {}
    for folder in RELEASES.iterdir():
        found |= misfits(folder.name, loader)

    assert "course.payment has no default in the database" in found["trainings.0007_places_with_their_terms"]
    assert {name: faults for name, faults in found.items() if name not in NEEDS_REST} == {}
    for name in NEEDS_REST - set(found):  # about the meaning of rows, which no program can see
        operations = loader.disk_migrations[tuple(name.split("."))].operations
        assert any(isinstance(operation, RunPython) for operation in operations), name


def test_migrations_of_libraries_always_need_the_page():
    assert not needs_rest(["accounts.0007_invited_at", "members.0012_people_have_titles"])
    assert needs_rest(["accounts.0007_invited_at", "trainings.0007_places_with_their_terms"])
    assert needs_rest(["account.0010_something"])


def table(options=None, **fields):
    return ModelState("council", "Seat", list(fields.items()), options or {})


THEN = {"title": models.CharField(max_length=20), "note": models.TextField(null=True)}
ONCE = models.UniqueConstraint(fields=["title"], name="title_once")


@pytest.mark.parametrize(
    ("now", "faults"),
    [
        (table(**THEN, more=models.TextField(null=True)), []),
        (table(**THEN, more=models.TextField(db_default="")), []),
        (table(**THEN | {"title": models.CharField(max_length=30, verbose_name="name")}), []),
        (None, ["seat is gone"]),
        (table({"db_table": "chairs"}, **THEN), ["seat is gone"]),
        (table(title=THEN["title"]), ["seat.note is gone"]),
        (table(**THEN, more=models.TextField(default="")), ["seat.more has no default in the database"]),
        (table(**THEN | {"title": models.CharField(max_length=10)}), ["seat.title takes less"]),
        (table(**THEN | {"title": models.IntegerField()}), ["seat.title takes less"]),
        (table(**THEN | {"note": models.TextField()}), ["seat.note takes less"]),
        (table({"constraints": [ONCE]}, **THEN), ["seat has the new constraint title_once"]),
        (table({"unique_together": {("title", "note")}}, **THEN), ["seat has new columns that are unique together"]),
    ],
)
def test_what_stands_in_the_way_of_the_release_before(now, faults):
    assert list(faults_of(table(**THEN), now)) == faults


def test_other_words_of_a_constraint_are_in_nobodys_way():
    told = models.UniqueConstraint(fields=["title"], name="title_once", violation_error_message="Once only.")
    then, now = (table({"constraints": [rule]}, **THEN) for rule in (ONCE, told))

    assert list(faults_of(then, now)) == []


def test_triggers_and_sql_count_as_being_in_the_way():
    step, then = ("council", "0010_new"), {("council", "seat"): table(**THEN)}
    operations = [ForbidUpdate("Seat"), ForbidUpdate("NewTable"), RunSQL("SELECT 1"), RunPython(RunPython.noop)]

    assert [len(list(unseen(operation, step, then))) for operation in operations] == [1, 0, 1, 0]
