import django.db.models.deletion
import django.utils.timezone
from django.db import migrations, models

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("filing", "0010_english_labels"),
    ]

    operations = [
        migrations.CreateModel(
            name="Withholding",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("model", models.CharField(blank=True, verbose_name="record type")),
                ("row_id", models.BigIntegerField(blank=True, null=True)),
                ("role", models.CharField(verbose_name="role")),
                ("reason", persian.fields.NormalisedTextField(verbose_name="reason")),
                ("at", models.DateTimeField(default=django.utils.timezone.now, verbose_name="at")),
                (
                    "file",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="withholding",
                        to="filing.storedfile",
                    ),
                ),
            ],
            options={
                "verbose_name": "withheld item",
                "verbose_name_plural": "withheld items",
                "default_permissions": (),
                "constraints": [
                    models.UniqueConstraint(fields=("model", "row_id"), name="withholding_once"),
                    models.CheckConstraint(
                        condition=models.Q(
                            models.Q(("file__isnull", True), ("row_id__isnull", False)),
                            models.Q(("file__isnull", False), ("row_id__isnull", True)),
                            _connector="OR",
                        ),
                        name="withholding_of_file_or_text",
                    ),
                    models.CheckConstraint(
                        condition=models.Q(("reason", ""), _negated=True), name="withholding_has_reason"
                    ),
                ],
            },
        ),
    ]
