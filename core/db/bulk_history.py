"""Create and delete history records in bulk. Creating uses one ``INSERT ... SELECT``, so no value is sent twice."""

from collections.abc import Sequence
from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import connection, models
from django.db.models import Value
from django.utils import timezone

from core.db.subqueries import compile_query


def begin_histories(rows: Sequence[models.Model], *, by: AbstractBaseUser | None) -> None:
    """Write the history of new rows of one model in batches, as ``bulk_create_with_history`` would."""
    if not rows:
        return
    model: Any = type(rows[0])
    history = model.history.model
    said = {
        "history_date": timezone.now(),
        "history_type": "+",
        "history_user": by and by.pk,
        "history_change_reason": None,
    }
    names = [field.attname for field in history.tracked_fields]
    values = {f"its_{name}": Value(value, history._meta.get_field(name)) for name, value in said.items()}
    copied = model.objects.filter(pk__in=[row.pk for row in rows]).annotate(**values).values_list(*names, *values)
    columns = [history._meta.get_field(name).column for name in [*names, *said]]
    select, params = compile_query(copied)
    quote = connection.ops.quote_name
    with connection.cursor() as cursor:
        into = f"{quote(history._meta.db_table)} ({', '.join(map(quote, columns))})"
        cursor.execute(f"INSERT INTO {into} {select}", params)


def delete_with_history(rows: models.QuerySet[Any]) -> None:
    """Delete rows together with the history that was kept of them and of their lists of others."""
    ids = list(rows.values_list("pk", flat=True))
    rows.filter(pk__in=ids).delete()
    history = rows.model.history.filter(id__in=ids)
    for relation in history.model._meta.related_objects:
        relation.related_model.objects.filter(**{f"{relation.field.name}__in": history}).delete()
    history.delete()
