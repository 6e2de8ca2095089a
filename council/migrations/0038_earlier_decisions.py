import django.db.models.deletion
from django.db import migrations, models
from django.utils import timezone

import persian.jalali


def date_setup(apps, schema_editor):
    """An existing portal was set up on the day of its first audit entry."""
    alias = schema_editor.connection.alias
    first = apps.get_model("filing", "StateChange").objects.using(alias).order_by("pk").first()
    if first:
        apps.get_model("council", "Cluster").objects.using(alias).update(set_up_on=timezone.localdate(first.at))


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0037_abolished_seats"),
        ("filing", "0010_english_labels"),
    ]

    operations = [
        migrations.AddField(
            model_name="cluster",
            name="set_up_on",
            field=models.DateField(
                default=persian.jalali.today, editable=False, null=True, verbose_name="portal set up on"
            ),
        ),
        migrations.AddField(
            model_name="cluster",
            name="stage",
            field=models.CharField(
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
        ),
        migrations.CreateModel(
            name="PaperMinutes",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("is_public", models.BooleanField(default=False, verbose_name="the scan is public")),
                (
                    "decision",
                    models.OneToOneField(
                        editable=False,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="paper_minutes",
                        to="council.decision",
                        verbose_name="decision",
                    ),
                ),
                (
                    "scan",
                    models.ForeignKey(
                        editable=False,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="filing.storedfile",
                        verbose_name="scan of the signed minutes",
                    ),
                ),
            ],
            options={
                "verbose_name": "paper minutes",
                "verbose_name_plural": "paper minutes",
                "ordering": ["-pk"],
            },
        ),
        migrations.RunPython(date_setup, migrations.RunPython.noop),
    ]
