from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0025_imported_progress"),
    ]

    operations = [
        migrations.AddField(
            model_name="funding",
            name="raised_from",
            field=models.BigIntegerField(blank=True, editable=False, null=True),
        ),
    ]
