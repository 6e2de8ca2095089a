"""Rows that never change: the database refuses every update, the code every update and deletion."""

import datetime as dt
from decimal import Decimal

import pytest
from django.db import DatabaseError, connection, transaction

from actionplans import models, services
from filing.append_only import AppendOnlyError
from tests.actionplans import build_plans
from tests.support import build

pytestmark = pytest.mark.django_db
COLUMNS = {
    "Baseline": "weight",
    "BaselineActivity": "weight",
    "BaselineTarget": "target",
    "ProgressEntry": "percent",
    "IndicatorReading": "value",
    "Verification": "percent",
    "MonthLock": "month",
    "Payment": "amount",
    "PaymentReversal": "payment_id",
    "SupervisionVisit": "year_id",
}


@pytest.fixture
def rows(facilitator, supervisor):
    """One row of each kind."""
    year = build_plans.planning_year()
    plan = build.plan(1, year=year)
    activity, indicator = build.activity(plan), build.indicator(plan)
    build_plans.decide(year, (plan, models.PlanProposal.Act.APPROVE, {}), by=facilitator)
    services.approve_year(year=year, by=facilitator)
    services.start_year(year=year, by=facilitator)
    day = dt.date(2024, 9, 21)
    entry = services.record_entry(activity=activity, as_of=day, percent=Decimal(50), by=facilitator)
    services.record_reading(indicator=indicator, as_of=day, value=Decimal(50), by=facilitator)
    services.verify_entry(entry=entry, by=supervisor)
    services.lock_month(year=year, month=6, by=facilitator)
    payment = services.record_payment(funding=build.funding(plan, approved=10), amount=7, paid_on=day, by=facilitator)
    services.reverse_payment(payment=payment, reason="اشتباه", by=facilitator)
    services.record_visit(year=year, visited_on=day, plans=[plan], findings="بازدید", by=supervisor)
    return {name: getattr(models, name).objects.get() for name in COLUMNS}


def test_the_database_refuses_an_update_and_the_code_updates_and_deletions_of_many(rows, case):
    for name, column in COLUMNS.items():
        with case(table=name):
            row = rows[name]
            before, table = getattr(row, column), row._meta.db_table

            with pytest.raises(DatabaseError, match="append-only"), transaction.atomic(), connection.cursor() as cursor:
                cursor.execute(f"UPDATE {table} SET {column} = 7 WHERE id = %s", [row.pk])  # noqa: S608

            row.refresh_from_db()
            assert getattr(row, column) == before
            queryset = type(row).objects.all()
            for change in (lambda rows=queryset: rows.update(pk=7), queryset.delete):
                with pytest.raises(AppendOnlyError):
                    change()
            assert queryset.count() == 1


@pytest.mark.engines
def test_the_database_writes_what_was_seen_and_takes_it_back_for_nobody(rows, facilitator, supervisor):
    entry, reading = rows["ProgressEntry"], rows["IndicatorReading"]
    later = build.entry(entry.activity, as_of=dt.date(2024, 9, 22))
    assert list(models.ProgressEntry.objects.waiting()) == [later]
    assert list(models.IndicatorReading.objects.waiting()) == [reading]

    models.Verification.objects.bulk_create(
        models.Verification(verdict="returned", reason="چرا؟", by=supervisor, **{name: row})
        for name, row in [("entry", later), ("reading", reading), ("entry", entry)]
    )

    assert not models.ProgressEntry.objects.waiting().exists()
    assert not models.IndicatorReading.objects.waiting().exists()
    with pytest.raises(DatabaseError, match="append-only"), transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("UPDATE actionplans_progressentry SET is_seen = FALSE")


@pytest.mark.postgresql
@pytest.mark.parametrize("kind", ["entry", "reading"])
def test_a_verdict_reads_no_other_report_that_waits(supervisor, kind):
    """Also where the planner last counted when none waited."""
    model, about, said = {
        "entry": (models.ProgressEntry, {"activity": build.activity()}, {"percent": 50}),
        "reading": (models.IndicatorReading, {"indicator": build.indicator()}, {"value": 50}),
    }[kind]
    table, row = model._meta.db_table, {"as_of": dt.date(2024, 9, 21), "recorded_by": supervisor} | about | said

    def report(number):
        return model.objects.bulk_create(model(**row) for _ in range(number))

    def verify(reports):
        verdicts = [models.Verification(verdict="verified", by=supervisor, **said, **{kind: one}) for one in reports]
        models.Verification.objects.bulk_create(verdicts)

    def rows_read():
        """From the table and from each of its indexes."""
        cursor.execute(
            "SELECT pg_stat_get_xact_tuples_returned(indrelid) + sum(pg_stat_get_xact_tuples_returned(indexrelid)) "
            "FROM pg_index WHERE indrelid = %s::regclass GROUP BY indrelid",
            [table],
        )
        return cursor.fetchone()[0]

    with connection.cursor() as cursor:
        verify(report(1000))
        cursor.execute(f"ANALYZE {table}")
        waiting, before = report(20), rows_read()
        verify(waiting[:1])

        assert rows_read() - before <= 2
    assert model.objects.filter(is_seen=False).count() == 19
