from django.db import migrations, models

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("editions", "0006_english_labels"),
    ]

    operations = [
        migrations.CreateModel(
            name="ClosingReport",
            fields=[
                ("id", models.PositiveSmallIntegerField(default=1, editable=False, primary_key=True, serialize=False)),
                (
                    "relevance",
                    persian.fields.NormalisedTextField(
                        blank=True,
                        help_text="Did the programme address what firms needed?",
                        max_length=6000,
                        verbose_name="relevance",
                    ),
                ),
                (
                    "relevance_en",
                    persian.fields.NormalisedTextField(blank=True, max_length=6000, verbose_name="English version"),
                ),
                (
                    "coherence",
                    persian.fields.NormalisedTextField(
                        blank=True,
                        help_text="How well did it fit with other programmes?",
                        max_length=6000,
                        verbose_name="coherence",
                    ),
                ),
                (
                    "coherence_en",
                    persian.fields.NormalisedTextField(blank=True, max_length=6000, verbose_name="English version"),
                ),
                (
                    "effectiveness",
                    persian.fields.NormalisedTextField(
                        blank=True,
                        help_text="Did it achieve its objectives?",
                        max_length=6000,
                        verbose_name="effectiveness",
                    ),
                ),
                (
                    "effectiveness_en",
                    persian.fields.NormalisedTextField(blank=True, max_length=6000, verbose_name="English version"),
                ),
                (
                    "efficiency",
                    persian.fields.NormalisedTextField(
                        blank=True,
                        help_text="Were money and time used well?",
                        max_length=6000,
                        verbose_name="efficiency",
                    ),
                ),
                (
                    "efficiency_en",
                    persian.fields.NormalisedTextField(blank=True, max_length=6000, verbose_name="English version"),
                ),
                (
                    "impact",
                    persian.fields.NormalisedTextField(
                        blank=True,
                        help_text="What wider difference did it make, good or bad?",
                        max_length=6000,
                        verbose_name="impact",
                    ),
                ),
                (
                    "impact_en",
                    persian.fields.NormalisedTextField(blank=True, max_length=6000, verbose_name="English version"),
                ),
                (
                    "sustainability",
                    persian.fields.NormalisedTextField(
                        blank=True,
                        help_text="What will last after it ends?",
                        max_length=6000,
                        verbose_name="sustainability",
                    ),
                ),
                (
                    "sustainability_en",
                    persian.fields.NormalisedTextField(blank=True, max_length=6000, verbose_name="English version"),
                ),
                (
                    "is_published",
                    models.BooleanField(
                        default=False,
                        help_text="Anyone can then download the report from the results page.",
                        verbose_name="published",
                    ),
                ),
                ("is_sample", models.BooleanField(default=False, editable=False, verbose_name="sample")),
            ],
            options={
                "verbose_name": "closing report",
                "verbose_name_plural": "closing report",
                "constraints": [models.CheckConstraint(condition=models.Q(("id", 1)), name="closingreport_is_single")],
            },
        ),
    ]
