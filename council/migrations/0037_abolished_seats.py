from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0036_verification_interval"),
    ]

    operations = [
        migrations.AddField(
            model_name="historicalseat",
            name="is_abolished",
            field=models.BooleanField(
                db_default=False,
                default=False,
                help_text="Tick this if the seat will not be filled after its end date.",
                verbose_name="no successor is needed",
            ),
        ),
        migrations.AddField(
            model_name="seat",
            name="is_abolished",
            field=models.BooleanField(
                db_default=False,
                default=False,
                help_text="Tick this if the seat will not be filled after its end date.",
                verbose_name="no successor is needed",
            ),
        ),
    ]
