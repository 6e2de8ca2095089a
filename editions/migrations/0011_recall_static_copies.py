from django.db import migrations, models


def recall_copies(apps, schema_editor):
    """Earlier copies show the notes of payments, which are now private."""
    apps.get_model("editions", "StaticCopy").objects.filter(state="done").update(is_recalled=True)


class Migration(migrations.Migration):
    dependencies = [("editions", "0010_static_copy")]

    operations = [
        migrations.AddField(
            model_name="staticcopy",
            name="is_recalled",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.RunPython(recall_copies, migrations.RunPython.noop),
    ]
