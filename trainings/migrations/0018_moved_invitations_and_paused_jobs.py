from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("trainings", "0017_publish_stored_hires"),
    ]

    operations = [
        migrations.AddField(
            model_name="enrolmentrequest",
            name="invited_as",
            field=models.CharField(blank=True, db_default="", editable=False, max_length=254),
        ),
        migrations.AddField(
            model_name="vacancy",
            name="is_paused",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
    ]
