"""Record that a past course has only a first and last day, and that it ended without attendance records."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("trainings", "0027_automatic_revocations"),
    ]

    operations = [
        migrations.AddField(
            model_name="course",
            name="ended_without_attendance",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddField(
            model_name="course",
            name="has_only_span",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
    ]
