from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0040_drafted_wording"),
    ]

    operations = [
        migrations.AddField(  # earlier papers stay unshared: their form said that they appear with the minutes
            model_name="meetingfile",
            name="is_shared",
            field=models.BooleanField(db_default=False, default=False, verbose_name="shared with the invitees"),
        ),
    ]
