import django.db.models.deletion
import django.utils.timezone
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("members", "0047_effective_dates"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name="ApprovalJob",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("waiting", "queued"),
                            ("running", "in preparation"),
                            ("done", "ready"),
                            ("failed", "stopped"),
                        ],
                        default="waiting",
                        editable=False,
                        max_length=7,
                        verbose_name="status",
                    ),
                ),
                ("done", models.PositiveIntegerField(default=0, editable=False, verbose_name="done")),
                ("total", models.PositiveIntegerField(default=0, editable=False, verbose_name="total")),
                ("problem", models.TextField(blank=True, editable=False, verbose_name="problem")),
                ("language", models.CharField(default="fa", editable=False, max_length=2)),
                (
                    "at",
                    models.DateTimeField(default=django.utils.timezone.now, editable=False, verbose_name="asked at"),
                ),
                ("claimed_at", models.DateTimeField(blank=True, editable=False, null=True)),
                ("ended_at", models.DateTimeField(blank=True, editable=False, null=True, verbose_name="ended at")),
                (
                    "channel",
                    models.CharField(
                        blank=True,
                        choices=[("paper", "on paper"), ("phone", "by phone"), ("in_person", "in person")],
                        editable=False,
                        max_length=16,
                    ),
                ),
                ("joined_on", models.DateField(editable=False, null=True)),
                ("invites", models.BooleanField(default=False, editable=False)),
                ("invited", models.PositiveIntegerField(default=0, editable=False)),
                (
                    "by",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                        verbose_name="by",
                    ),
                ),
                (
                    "source",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="approvals",
                        to="members.importjob",
                        verbose_name="import job",
                    ),
                ),
            ],
            options={
                "verbose_name": "approval of imported firms",
                "verbose_name_plural": "approvals of imported firms",
                "ordering": ["-at"],
                "abstract": False,
                "constraints": [
                    models.UniqueConstraint(
                        condition=models.Q(("state__in", ["waiting", "running"])),
                        fields=("source",),
                        name="approvaljob_one_at_a_time",
                    )
                ],
            },
        ),
    ]
