"""An unsaved cluster has an empty accent colour. No table changes."""

from django.db import migrations, models

import core.palette


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0033_brand_history_and_lists"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField(
                    model_name="cluster",
                    name="accent",
                    field=models.CharField(
                        blank=True,
                        db_default="",
                        default="",
                        max_length=7,
                        validators=[core.palette.validate_accent],
                        verbose_name="accent colour",
                    ),
                ),
            ],
        ),
    ]
