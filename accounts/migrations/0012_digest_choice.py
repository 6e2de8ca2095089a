from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("accounts", "0011_english_labels"),
    ]

    operations = [
        migrations.AddField(
            model_name="waitingnote",
            name="is_off",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddField(
            model_name="waitingnote",
            name="told_counts",
            field=models.JSONField(editable=False, null=True),
        ),
    ]
