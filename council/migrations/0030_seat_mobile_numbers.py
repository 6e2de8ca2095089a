from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0029_producers_allowed"),
    ]

    operations = [
        migrations.AddField(
            model_name="historicalseat",
            name="mobile",
            field=models.CharField(
                blank=True,
                db_default="",
                help_text="Invitations go by SMS when there is no email address.",
                max_length=16,
                verbose_name="mobile number for invitations (never public)",
            ),
        ),
        migrations.AddField(
            model_name="seat",
            name="mobile",
            field=models.CharField(
                blank=True,
                db_default="",
                help_text="Invitations go by SMS when there is no email address.",
                max_length=16,
                verbose_name="mobile number for invitations (never public)",
            ),
        ),
    ]
