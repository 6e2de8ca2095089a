import django.db.models.deletion
import django.utils.timezone
from django.conf import settings
from django.db import migrations, models

import persian.fields
from filing.append_only import AddColumn, AllowCorrections


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0028_withdrawals"),
        ("council", "0039_reopened_years"),
        ("filing", "0011_withholding"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        AllowCorrections("BaselineActivity", columns=["start"]),
        AddColumn(
            model_name="actionplan",
            name="is_weight_blank",
            field=models.BooleanField(
                db_default=False, default=False, editable=False, verbose_name="weight left blank"
            ),
        ),
        AddColumn(
            model_name="activity",
            name="is_start_blank",
            field=models.BooleanField(db_default=False, default=False, editable=False, verbose_name="start left blank"),
        ),
        AddColumn(
            model_name="activity",
            name="is_weight_blank",
            field=models.BooleanField(
                db_default=False, default=False, editable=False, verbose_name="weight left blank"
            ),
        ),
        AddColumn(
            model_name="historicalactionplan",
            name="is_weight_blank",
            field=models.BooleanField(
                db_default=False, default=False, editable=False, verbose_name="weight left blank"
            ),
        ),
        AddColumn(
            model_name="historicalactivity",
            name="is_start_blank",
            field=models.BooleanField(db_default=False, default=False, editable=False, verbose_name="start left blank"),
        ),
        AddColumn(
            model_name="historicalactivity",
            name="is_weight_blank",
            field=models.BooleanField(
                db_default=False, default=False, editable=False, verbose_name="weight left blank"
            ),
        ),
        migrations.CreateModel(
            name="PaperCorrection",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "kind",
                    models.CharField(
                        choices=[
                            ("amend", "Mistyped from the paper"),
                            ("add", "Forgotten plan added"),
                            ("strike", "Plan struck out"),
                            ("date", "Date of the paper corrected"),
                        ],
                        max_length=6,
                        verbose_name="type",
                    ),
                ),
                ("payload", models.JSONField(blank=True, default=dict, editable=False)),
                ("weights", models.JSONField(blank=True, default=dict, editable=False)),
                ("changes", models.JSONField(blank=True, default=list, editable=False)),
                ("reason", persian.fields.NormalisedTextField(verbose_name="reason")),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("pending", "awaiting the supervisor"),
                            ("applied", "corrected"),
                            ("rejected", "rejected"),
                            ("withdrawn", "withdrawn"),
                        ],
                        default="pending",
                        max_length=9,
                        verbose_name="status",
                    ),
                ),
                (
                    "recorded_at",
                    models.DateTimeField(default=django.utils.timezone.now, editable=False, verbose_name="recorded at"),
                ),
                ("note", persian.fields.NormalisedTextField(blank=True, verbose_name="note")),
                (
                    "decision",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="paper_correction",
                        to="council.decision",
                        verbose_name="decision",
                    ),
                ),
                (
                    "original",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="paper_corrections",
                        to="council.decision",
                        verbose_name="paper minutes",
                    ),
                ),
                (
                    "plan",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="paper_corrections",
                        to="actionplans.actionplan",
                        verbose_name="action plan",
                    ),
                ),
                (
                    "recorded_by",
                    models.ForeignKey(
                        editable=False,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                        verbose_name="recorded by",
                    ),
                ),
                (
                    "reviewed_by",
                    models.ForeignKey(
                        blank=True,
                        editable=False,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                        verbose_name="reviewed by",
                    ),
                ),
                (
                    "scan",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="filing.storedfile",
                        verbose_name="scan of the signed minutes",
                    ),
                ),
                (
                    "year",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="paper_corrections",
                        to="council.programyear",
                        verbose_name="year",
                    ),
                ),
            ],
            options={
                "verbose_name": "correction of a paper entry",
                "verbose_name_plural": "corrections of paper entries",
                "ordering": ["pk"],
                "default_permissions": (),
                "constraints": [
                    models.CheckConstraint(
                        condition=models.Q(
                            models.Q(("decision__isnull", False), ("state", "applied")),
                            models.Q(models.Q(("state", "applied"), _negated=True), ("decision__isnull", True)),
                            _connector="OR",
                        ),
                        name="papercorrection_applied_by_decision",
                    )
                ],
            },
        ),
    ]
