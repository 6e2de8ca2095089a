"""The compiler of the portal's SQLite writes what Django's own writes, and reads rows as it does."""

import pytest
from django.apps import apps
from django.contrib.auth.models import Group
from django.db import connection
from django.db.models import Count, DateField, Exists, F, GeneratedField, OuterRef, TextField, Value
from django.db.models.expressions import Col
from django.db.models.sql.compiler import SQLCompiler

from core.db.sqlite3 import compiler

pytestmark = pytest.mark.sqlite


def questions_about(model):
    rows, last = model._base_manager.all(), model._meta.concrete_fields[-1].attname
    joined = rows.select_related(*(field.name for field in model._meta.concrete_fields if field.is_relation))
    named = joined.annotate(named=Value(1))
    return {
        "all": rows,
        "joined": joined,
        "backwards": joined.order_by(last, "-pk").reverse(),
        "few columns": rows.only(last),
        "by a name": named.order_by("-named"),
        "beside a name": named.order_by("pk"),
        "by a column": rows.order_by(model._meta.pk.get_col(model._meta.db_table).desc()),
        "by an expression": named.order_by(F("named").desc()),
        "by a value": rows.values(last).order_by(last),
        "in their own order": rows.values(),
        "counted": rows.values(last).annotate(counted=Count("pk")).order_by("counted"),
        "two together": rows.order_by().union(rows.order_by()).order_by(last),
        "within another": rows.filter(Exists(rows.filter(pk=OuterRef("pk")))).distinct(),
    }


def written_by(kind, rows):
    """The statement with its parameters, and how many conversions each column meets."""
    writer = kind(rows.query.clone(), connection, rows.db)
    statement = writer.as_sql()
    converters = writer.get_converters([column for column, _sql, _alias in writer.select])
    return statement, {place: len(steps) for place, (steps, _column) in converters.items()}


def test_questions_about_every_table_are_those_of_django():
    tables = apps.get_models(include_auto_created=True)
    for model in (table for table in tables if not table.__name__.startswith("Historical")):  # the same columns
        for name, rows in questions_about(model).items():
            assert written_by(compiler.SQLCompiler, rows) == written_by(SQLCompiler, rows), (model, name)


def test_a_generated_column_is_converted_by_what_it_holds():
    writer = Group.objects.all().query.get_compiler(connection=connection)
    fields = [
        GeneratedField(expression=F("x"), output_field=kind(), db_persist=True) for kind in (TextField, DateField)
    ]

    assert list(writer.get_converters([Col("table", field) for field in fields])) == [1]


def test_it_is_the_one_that_writes():
    assert connection.ops.compiler("SQLCompiler") is compiler.SQLCompiler


def test_the_file_is_read_through_a_map(db):
    with connection.cursor() as cursor:
        assert cursor.execute("PRAGMA mmap_size").fetchone() == (2**30,)
