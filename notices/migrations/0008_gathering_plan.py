import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0021_amendments_and_baseline_terms"),
        ("notices", "0007_english_labels"),
    ]

    operations = [
        migrations.AddField(
            model_name="notice",
            name="plan",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="+",
                to="actionplans.actionplan",
                verbose_name="related action plan",
            ),
        ),
    ]
