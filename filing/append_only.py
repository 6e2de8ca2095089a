"""Rows that never change: refused in Python by the queryset, in the database by a trigger on both engines.

There is no DELETE trigger, because tests must flush; a deleted row is found by the seals instead.
"""

from string import Template

from django.db import models
from django.db.migrations.operations import AddField, AlterField
from django.db.migrations.operations.base import Operation
from django.utils.translation import gettext_lazy as _


class AppendOnlyError(TypeError):
    """Somebody tried to change or delete a row that is kept for ever."""


class AppendOnlyQuerySet(models.QuerySet):
    """Refuses ``update()`` and ``delete()``; ``erase_sample()`` is the one door for sample rows."""

    def update(self, **kwargs):
        raise AppendOnlyError(_("These records cannot be changed. Add a new one instead."))

    def delete(self):
        raise AppendOnlyError(_("These records cannot be deleted."))

    delete.alters_data = True
    delete.queryset_only = True

    def erase_sample(self):
        """Delete the rows for good. Only for sample content, and the versions of a plan that was never approved."""
        return super().delete()

    erase_sample.alters_data = True


class ForbidUpdate(Operation):
    """Migration operation: a BEFORE UPDATE trigger that refuses every update of a model's rows.

    ``when`` is an SQL condition over OLD and NEW (the same text on both engines), for models of which only some rows or
    columns are frozen, such as an adopted decision. ``message`` is what the database error says.
    """

    reversible = True
    reduces_to_sql = True

    def __init__(self, model_name, *, when="", message="rows of this table are append-only"):
        self.model_name, self.when, self.message = model_name, when, message

    def deconstruct(self):
        return self.__class__.__qualname__, [self.model_name], {"when": self.when, "message": self.message}

    def state_forwards(self, app_label, state):
        """The models' state is unchanged: the trigger lives in the database only."""

    def describe(self):
        return f"Forbid updates of {self.model_name}"

    @property
    def migration_name_fragment(self):
        return f"{self.model_name.lower()}_forbid_update"

    def database_forwards(self, app_label, schema_editor, from_state, to_state):
        table = to_state.apps.get_model(app_label, self.model_name)._meta.db_table
        for statement in self.statements(table, schema_editor.connection.vendor):
            schema_editor.execute(statement)

    def database_backwards(self, app_label, schema_editor, from_state, to_state):
        table = from_state.apps.get_model(app_label, self.model_name)._meta.db_table
        if schema_editor.connection.vendor == "sqlite":
            schema_editor.execute(f"DROP TRIGGER IF EXISTS {table}_no_update")
        else:
            schema_editor.execute(f"DROP TRIGGER IF EXISTS {table}_no_update ON {table}")
            schema_editor.execute(f"DROP FUNCTION IF EXISTS {table}_no_update()")

    def statements(self, table, vendor):
        """The SQL that makes the trigger on one engine."""
        when = f"WHEN ({self.when})" if self.when else ""
        if vendor == "sqlite":
            return [
                f"""
                CREATE TRIGGER {table}_no_update BEFORE UPDATE ON {table} {when}
                BEGIN SELECT RAISE(ABORT, '{self.message}'); END"""
            ]
        function = f"""
            CREATE FUNCTION {table}_no_update() RETURNS trigger AS $$
            BEGIN RAISE EXCEPTION '{self.message}' USING ERRCODE = 'check_violation'; END $$ LANGUAGE plpgsql"""
        trigger = f"""
            CREATE TRIGGER {table}_no_update BEFORE UPDATE ON {table} FOR EACH ROW {when}
            EXECUTE FUNCTION {table}_no_update()"""
        return [function, trigger]


CORRECTION = Template("""EXISTS (
    SELECT 1 FROM filing_valuecorrection c
    WHERE c.model = '$model' AND c.row_id = OLD.id AND c.field = '$field' AND c.former = $old AND c.value = $new
)""")


class AllowCorrections(ForbidUpdate):
    """Migration operation: what ``ForbidUpdate`` froze may be corrected, and in no other way be changed.

    A column of ``columns`` takes another value if a row of ``filing.ValueCorrection`` says so: of this very row and
    column, from the value that stands there to the new one. ``when`` and ``message`` as for ``ForbidUpdate``.
    """

    def __init__(self, model_name, *, columns, when="", message="rows of this table are append-only"):
        super().__init__(model_name, when=when, message=message)
        self.columns = columns

    def deconstruct(self):
        name, args, kwargs = super().deconstruct()
        return name, args, kwargs | {"columns": self.columns}

    def describe(self):
        return f"Allow corrections of {self.model_name}"

    @property
    def migration_name_fragment(self):
        return f"{self.model_name.lower()}_allow_corrections"

    def database_forwards(self, app_label, schema_editor, from_state, to_state):
        model = to_state.apps.get_model(app_label, self.model_name)
        table, vendor = model._meta.db_table, schema_editor.connection.vendor
        allowed = " AND ".join(self.allowed(model, field, vendor) for field in model._meta.concrete_fields)
        if vendor == "sqlite":
            schema_editor.execute(f"DROP TRIGGER {table}_no_update")
            schema_editor.execute(
                f"""
                CREATE TRIGGER {table}_no_update BEFORE UPDATE ON {table}
                WHEN ({self.when or 1}) AND NOT ({allowed})
                BEGIN SELECT RAISE(ABORT, '{self.message}'); END"""
            )
            return
        schema_editor.execute(
            f"""
            CREATE OR REPLACE FUNCTION {table}_no_update() RETURNS trigger AS $$
            BEGIN
                IF {allowed} THEN RETURN NEW; END IF;
                RAISE EXCEPTION '{self.message}' USING ERRCODE = 'check_violation';
            END $$ LANGUAGE plpgsql"""
        )

    def allowed(self, model, field, vendor):
        """SQL: the column stays as it is, or a correction says what it becomes."""
        name = field.column
        is_same = f"NEW.{name} IS {'' if vendor == 'sqlite' else 'NOT DISTINCT FROM '}OLD.{name}"
        if field.name not in self.columns:
            return f"({is_same})"
        old, new = (as_text(f"{row}.{name}", field, vendor) for row in ("OLD", "NEW"))
        row = {"model": model._meta.label_lower, "field": field.name, "old": old, "new": new}
        return f"({is_same} OR {CORRECTION.substitute(row)})"

    def database_backwards(self, app_label, schema_editor, from_state, to_state):
        super().database_backwards(app_label, schema_editor, from_state, to_state)
        table = from_state.apps.get_model(app_label, self.model_name)._meta.db_table
        for statement in ForbidUpdate.statements(self, table, schema_editor.connection.vendor):
            schema_editor.execute(statement)


class AllowChange(ForbidUpdate):
    """Migration operation: of a frozen row, one field may take another value.

    PostgreSQL compares whole rows. SQLite's trigger must name the other columns, so repeat this operation after adding
    one. Until then it refuses only an update that leaves the field as it is.
    """

    def __init__(self, model_name, *, field):
        super().__init__(model_name)
        self.field = field

    def deconstruct(self):
        return self.__class__.__qualname__, [self.model_name], {"field": self.field}

    def describe(self):
        return f"Allow changes of {self.model_name}.{self.field}"

    def database_forwards(self, app_label, schema_editor, from_state, to_state):
        options = to_state.apps.get_model(app_label, self.model_name)._meta
        free = options.get_field(self.field).column
        if schema_editor.connection.vendor == "sqlite":
            others = [field.column for field in options.concrete_fields if field.column != free]
            refused = [f"NEW.{free} IS OLD.{free}", *(f'NEW."{name}" IS NOT OLD."{name}"' for name in others)]
        else:
            others_differ = f"to_jsonb(NEW) - '{free}' <> to_jsonb(OLD) - '{free}'"
            refused = [f"NEW.{free} IS NOT DISTINCT FROM OLD.{free}", others_differ]
        self.replace(ForbidUpdate(self.model_name, when=" OR ".join(refused)), app_label, schema_editor, to_state)

    def database_backwards(self, app_label, schema_editor, from_state, to_state):
        self.replace(ForbidUpdate(self.model_name), app_label, schema_editor, to_state)

    @staticmethod
    def replace(trigger, app_label, schema_editor, state):
        trigger.database_backwards(app_label, schema_editor, state, state)
        trigger.database_forwards(app_label, schema_editor, state, state)


def as_text(value, field, vendor):
    """SQL for a value as ``filing.corrections`` writes it."""
    is_day = isinstance(field, models.DateField) and vendor != "sqlite"
    return f"to_char({value}, 'YYYY-MM-DD')" if is_day else value


class WidenColumn(AlterField):
    """Migration operation: a column takes longer texts than before.

    SQLite keeps texts of any length already, and would write the whole table anew, without its triggers: there the
    column stays as it is.
    """

    def database_forwards(self, app_label, schema_editor, from_state, to_state):
        if schema_editor.connection.vendor != "sqlite":
            super().database_forwards(app_label, schema_editor, from_state, to_state)

    def database_backwards(self, app_label, schema_editor, from_state, to_state):
        self.database_forwards(app_label, schema_editor, from_state, to_state)


class AddColumn(AddField):
    """Migration operation: a column more, with a ``db_default``, for a table whose rows never change.

    On SQLite Django would write the whole table anew, without its triggers.
    """

    def database_forwards(self, app_label, schema_editor, from_state, to_state):
        if schema_editor.connection.vendor != "sqlite":
            super().database_forwards(app_label, schema_editor, from_state, to_state)
            return
        model = to_state.apps.get_model(app_label, self.model_name)
        column = model._meta.get_field(self.name)
        definition, values = schema_editor.column_sql(model, column)
        schema_editor.execute(f"ALTER TABLE {model._meta.db_table} ADD COLUMN {column.column} {definition}", values)
