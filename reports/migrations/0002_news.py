import django.db.models.deletion
import django.utils.timezone
from django.db import migrations, models

import persian.fields
import persian.jalali


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0027_long_titles_and_responsible"),
        ("council", "0039_reopened_years"),
        ("filing", "0011_withholding"),
        ("reports", "0001_price_index"),
    ]

    operations = [
        migrations.CreateModel(
            name="NewsItem",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("title", persian.fields.NormalisedCharField(max_length=200, verbose_name="title")),
                (
                    "title_en",
                    persian.fields.NormalisedCharField(blank=True, max_length=200, verbose_name="title in English"),
                ),
                (
                    "text",
                    persian.fields.NormalisedTextField(
                        help_text="Start a line with # for a heading or - for a list item. Leave a blank line between paragraphs.",
                        max_length=20000,
                        verbose_name="text",
                    ),
                ),
                (
                    "text_en",
                    persian.fields.NormalisedTextField(blank=True, max_length=20000, verbose_name="text in English"),
                ),
                ("date", models.DateField(db_index=True, default=persian.jalali.today, verbose_name="date")),
                (
                    "photo_description",
                    persian.fields.NormalisedCharField(
                        blank=True,
                        help_text="For readers who cannot see the photo.",
                        max_length=200,
                        verbose_name="description of the photo",
                    ),
                ),
                (
                    "photo_description_en",
                    persian.fields.NormalisedCharField(
                        blank=True, max_length=200, verbose_name="description of the photo in English"
                    ),
                ),
                (
                    "is_published",
                    models.BooleanField(
                        default=False,
                        help_text="Until this is ticked, only staff can see the item.",
                        verbose_name="published",
                    ),
                ),
                (
                    "changed_at",
                    models.DateTimeField(default=django.utils.timezone.now, editable=False, verbose_name="changed at"),
                ),
                ("is_sample", models.BooleanField(default=False, editable=False, verbose_name="sample")),
                ("row_version", models.PositiveIntegerField(default=0, editable=False)),
                (
                    "meeting",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="council.meeting",
                        verbose_name="related meeting",
                    ),
                ),
                (
                    "photo",
                    models.ForeignKey(
                        blank=True,
                        editable=False,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="filing.storedfile",
                        verbose_name="photo",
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
            ],
            options={
                "verbose_name": "news item",
                "verbose_name_plural": "news items",
                "ordering": ["-date", "-pk"],
                "constraints": [
                    models.CheckConstraint(
                        condition=models.Q(("plan", None), ("meeting", None), _connector="OR"),
                        name="newsitem_one_subject",
                        violation_error_message="Choose a plan or a meeting, not both.",
                    )
                ],
            },
        ),
    ]
