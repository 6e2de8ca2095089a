"""Applications for a buyer account are stored until staff decide on them."""

import django.utils.timezone
from django.db import migrations, models

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("market", "0014_english_labels"),
    ]

    operations = [
        migrations.CreateModel(
            name="BuyerApplication",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("organisation", persian.fields.NormalisedCharField(max_length=200, verbose_name="organisation")),
                ("name", persian.fields.NormalisedCharField(max_length=120, verbose_name="full name")),
                ("position", persian.fields.NormalisedCharField(blank=True, max_length=80, verbose_name="position")),
                ("contact", models.CharField(max_length=254, verbose_name="email or mobile number")),
                ("text", persian.fields.NormalisedTextField(blank=True, max_length=2000, verbose_name="text")),
                ("language", models.CharField(default="fa", max_length=2, verbose_name="language")),
                (
                    "applied_at",
                    models.DateTimeField(default=django.utils.timezone.now, editable=False, verbose_name="time"),
                ),
            ],
            options={
                "verbose_name": "buyer application",
                "verbose_name_plural": "buyer applications",
                "ordering": ("applied_at", "pk"),
                "default_permissions": (),
                "constraints": [
                    models.UniqueConstraint(fields=("contact", "organisation"), name="buyerapplication_once")
                ],
            },
        ),
    ]
