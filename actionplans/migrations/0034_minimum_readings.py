"""Mark a reading that is a minimum, and make the trigger that freezes readings cover their new columns."""

from importlib import import_module

from django.db import migrations, models

refreeze = import_module("actionplans.migrations.0015_seen_reports").refreeze


def freeze_columns(apps, schema_editor, left_out=()):
    meta = apps.get_model("actionplans", "IndicatorReading")._meta
    differs = "IS NOT" if schema_editor.connection.vendor == "sqlite" else "IS DISTINCT FROM"
    frozen = [field.column for field in meta.concrete_fields if field.name not in ("is_seen", *left_out)]
    changes = [f"NEW.{column} {differs} OLD.{column}" for column in frozen]
    refreeze(schema_editor, meta.db_table, " OR ".join(["OLD.is_seen", *changes]))


def freeze_earlier_columns(apps, schema_editor):
    freeze_columns(apps, schema_editor, left_out=("is_automatic", "is_minimum"))


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0033_activities_record_their_dates"),
    ]

    operations = [
        migrations.AddField(
            model_name="indicatorreading",
            name="is_minimum",
            field=models.BooleanField(blank=True, editable=False, null=True),
        ),
        migrations.RunPython(freeze_columns, freeze_earlier_columns),
    ]
