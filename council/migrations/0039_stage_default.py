from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("council", "0038_earlier_decisions")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField(
                    "cluster",
                    "stage",
                    models.CharField(
                        blank=True,
                        choices=[
                            ("new", "It is new"),
                            ("running", "It began before we set up the portal"),
                            ("handed_over", "It has already been handed over to the network"),
                        ],
                        db_default="",
                        default="",
                        max_length=11,
                        verbose_name="programme at setup",
                    ),
                )
            ]
        )
    ]
