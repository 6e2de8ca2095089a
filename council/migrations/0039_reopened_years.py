from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0038_earlier_decisions"),
    ]

    operations = [
        migrations.AddField(
            model_name="programyear",
            name="reopened_at",
            field=models.DateTimeField(blank=True, editable=False, null=True, verbose_name="reopened at"),
        ),
    ]
