import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models

import persian.fields
from filing.append_only import ForbidUpdate


class Migration(migrations.Migration):
    dependencies = [
        ("editions", "0007_closing_report"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="closingreport",
            name="signatory",
            field=persian.fields.NormalisedCharField(
                blank=True,
                db_default="",
                help_text="Optional. Name and position.",
                max_length=160,
                verbose_name="signatory",
            ),
        ),
        migrations.AddField(
            model_name="closingreport",
            name="signatory_en",
            field=persian.fields.NormalisedCharField(
                blank=True, db_default="", max_length=160, verbose_name="English version"
            ),
        ),
        migrations.CreateModel(
            name="ClosingVersion",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("number", models.PositiveSmallIntegerField(editable=False, unique=True, verbose_name="version")),
                ("document", models.JSONField(editable=False, verbose_name="document")),
                ("published_at", models.DateTimeField(editable=False, verbose_name="published at")),
                ("is_sample", models.BooleanField(default=False, editable=False, verbose_name="sample")),
                (
                    "published_by",
                    models.ForeignKey(
                        editable=False,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                        verbose_name="by",
                    ),
                ),
            ],
            options={
                "verbose_name": "version of the closing report",
                "verbose_name_plural": "versions of the closing report",
                "ordering": ["-number"],
                "default_permissions": (),
            },
        ),
        ForbidUpdate("closingversion"),
    ]
