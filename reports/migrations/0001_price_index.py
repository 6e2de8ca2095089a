from decimal import Decimal

import django.core.validators
import django.db.models.deletion
from django.db import migrations, models

import persian.fields


class Migration(migrations.Migration):
    initial = True

    dependencies = [
        ("council", "0031_modules_logo_and_accent"),
    ]

    operations = [
        migrations.CreateModel(
            name="PriceIndex",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "value",
                    models.DecimalField(
                        decimal_places=2,
                        help_text="The index level, not the inflation rate: 100, then 145 after a 45% rise. Use one base for all years.",
                        max_digits=10,
                        validators=[django.core.validators.MinValueValidator(Decimal("1"))],
                        verbose_name="price index",
                    ),
                ),
                (
                    "source",
                    persian.fields.NormalisedCharField(
                        help_text="Who published the index, and which one it is. This is public.",
                        max_length=200,
                        verbose_name="source",
                    ),
                ),
                (
                    "source_en",
                    persian.fields.NormalisedCharField(blank=True, max_length=200, verbose_name="English version"),
                ),
                ("is_sample", models.BooleanField(default=False, editable=False, verbose_name="sample")),
                (
                    "year",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="price_index",
                        to="council.programyear",
                        verbose_name="year",
                    ),
                ),
            ],
            options={
                "verbose_name": "price index",
                "verbose_name_plural": "price indices",
                "ordering": ["-year__year"],
                "constraints": [
                    models.CheckConstraint(condition=models.Q(("value__gt", 0)), name="priceindex_is_positive")
                ],
            },
        ),
    ]
