"""Progress given in words, and returns that undo an import."""

from django.db import migrations, models

import persian.fields
from filing.append_only import AddColumn, ForbidUpdate


def freeze(apps, schema_editor, leave_out=()):
    """Recreate the append-only trigger of progress reports, which names each column."""
    options, vendor = apps.get_model("actionplans", "ProgressEntry")._meta, schema_editor.connection.vendor
    table = options.db_table
    differs, on_table = ("IS NOT", "") if vendor == "sqlite" else ("IS DISTINCT FROM", f" ON {table}")
    columns = [field.column for field in options.concrete_fields if field.name not in ("is_seen", *leave_out)]
    when = " OR ".join(["OLD.is_seen", *(f"NEW.{column} {differs} OLD.{column}" for column in columns)])
    schema_editor.execute(f"DROP TRIGGER {table}_no_update{on_table}")
    schema_editor.execute(ForbidUpdate("ProgressEntry", when=when).statements(table, vendor)[-1])


def freeze_without_word(apps, schema_editor):
    freeze(apps, schema_editor, leave_out=["progress_word"])


class Migration(migrations.Migration):
    dependencies = [("actionplans", "0024_indicator_values_from_leads")]

    operations = [
        AddColumn(
            "progressentry",
            "progress_word",
            persian.fields.NormalisedCharField(
                blank=True, db_default="", max_length=100, verbose_name="progress in words"
            ),
        ),
        AddColumn("verification", "is_undo", models.BooleanField(db_default=False, default=False, editable=False)),
        migrations.RunPython(freeze, freeze_without_word),
    ]
