import django.db.models.deletion
import django.utils.timezone
from django.conf import settings
from django.db import migrations, models

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("filing", "0008_acknowledged_findings"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name="ImportBatch",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("kind", models.CharField()),
                ("subject", models.CharField(blank=True)),
                ("file_name", models.CharField(verbose_name="file name")),
                ("at", models.DateTimeField(default=django.utils.timezone.now, verbose_name="at")),
                ("created", models.JSONField(default=list)),
                ("changed", models.JSONField(default=dict)),
                ("undone_at", models.DateTimeField(blank=True, null=True)),
                ("undo_reason", persian.fields.NormalisedTextField(blank=True, verbose_name="reason")),
                (
                    "by",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                        verbose_name="by",
                    ),
                ),
                (
                    "undone_by",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
            ],
            options={
                "verbose_name": "spreadsheet import",
                "verbose_name_plural": "spreadsheet imports",
                "ordering": ["-pk"],
                "default_permissions": (),
                "constraints": [
                    models.CheckConstraint(
                        condition=models.Q(
                            ("undone_at__isnull", True), models.Q(("undo_reason", ""), _negated=True), _connector="OR"
                        ),
                        name="importbatch_undone_has_reason",
                    )
                ],
            },
        ),
    ]
