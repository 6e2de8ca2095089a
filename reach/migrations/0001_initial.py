import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models

import persian.fields


class Migration(migrations.Migration):
    initial = True

    dependencies = [
        ("actionplans", "0021_amendments_and_baseline_terms"),
        ("members", "0033_joint_action_firms_plan_amount"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name="Visit",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("visited_on", models.DateField(db_index=True, verbose_name="date")),
                (
                    "note",
                    persian.fields.NormalisedTextField(
                        help_text="Only staff can read this.", max_length=2000, verbose_name="notes"
                    ),
                ),
                ("follow_up", persian.fields.NormalisedCharField(blank=True, max_length=200, verbose_name="follow-up")),
                ("follow_up_on", models.DateField(blank=True, null=True, verbose_name="follow up by")),
                ("followed_up_on", models.DateField(blank=True, null=True, verbose_name="follow-up done on")),
                ("is_sample", models.BooleanField(default=False, editable=False, verbose_name="sample")),
                ("row_version", models.PositiveIntegerField(default=0, editable=False)),
                (
                    "firm",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="visits",
                        to="members.firm",
                        verbose_name="firm",
                    ),
                ),
                (
                    "plan",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="actionplans.actionplan",
                        verbose_name="related action plan",
                    ),
                ),
                (
                    "visited_by",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                        verbose_name="visited by",
                    ),
                ),
            ],
            options={
                "verbose_name": "visit to a firm",
                "verbose_name_plural": "visits to firms",
                "ordering": ["-visited_on", "-pk"],
                "constraints": [
                    models.CheckConstraint(
                        condition=models.Q(
                            ("follow_up_on", None), ("follow_up_on__gte", models.F("visited_on")), _connector="OR"
                        ),
                        name="visit_follow_up_afterwards",
                    ),
                    models.CheckConstraint(
                        condition=models.Q(("followed_up_on", None), ("follow_up_on__isnull", False), _connector="OR"),
                        name="visit_done_needs_follow_up",
                    ),
                ],
            },
        ),
    ]
