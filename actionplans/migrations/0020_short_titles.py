from django.db import migrations

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0019_english_labels"),
    ]

    operations = [
        migrations.AddField(
            model_name="actionplan",
            name="short_title",
            field=persian.fields.NormalisedCharField(
                blank=True,
                db_default="",
                help_text="Optional. Shown instead of the full title in lists on the public site.",
                max_length=60,
                verbose_name="short title",
            ),
        ),
        migrations.AddField(
            model_name="actionplan",
            name="short_title_en",
            field=persian.fields.NormalisedCharField(
                blank=True, db_default="", max_length=60, verbose_name="short title in English"
            ),
        ),
        migrations.AddField(
            model_name="historicalactionplan",
            name="short_title",
            field=persian.fields.NormalisedCharField(
                blank=True,
                db_default="",
                help_text="Optional. Shown instead of the full title in lists on the public site.",
                max_length=60,
                verbose_name="short title",
            ),
        ),
        migrations.AddField(
            model_name="historicalactionplan",
            name="short_title_en",
            field=persian.fields.NormalisedCharField(
                blank=True, db_default="", max_length=60, verbose_name="short title in English"
            ),
        ),
    ]
