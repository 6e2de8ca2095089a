from django.db import migrations

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0034_network_years"),
    ]

    operations = [
        migrations.AddField(
            model_name="cluster",
            name="minutes_opening",
            field=persian.fields.NormalisedCharField(
                blank=True,
                db_default="",
                help_text="Optional, such as “In the name of God”. Finalised minutes do not change.",
                max_length=80,
                verbose_name="opening line of minutes",
            ),
        ),
        migrations.AddField(
            model_name="cluster",
            name="minutes_opening_en",
            field=persian.fields.NormalisedCharField(
                blank=True, db_default="", max_length=80, verbose_name="opening line in English"
            ),
        ),
        migrations.AddField(
            model_name="cluster",
            name="signatory",
            field=persian.fields.NormalisedCharField(
                blank=True,
                db_default="",
                help_text="Optional. The name is printed on certificates issued from now on.",
                max_length=60,
                verbose_name="signatory of certificates",
            ),
        ),
        migrations.AddField(
            model_name="cluster",
            name="signatory_en",
            field=persian.fields.NormalisedCharField(
                blank=True, db_default="", max_length=60, verbose_name="signatory in English"
            ),
        ),
        migrations.AddField(
            model_name="cluster",
            name="signatory_title",
            field=persian.fields.NormalisedCharField(
                blank=True, db_default="", max_length=80, verbose_name="signatory’s position"
            ),
        ),
        migrations.AddField(
            model_name="cluster",
            name="signatory_title_en",
            field=persian.fields.NormalisedCharField(
                blank=True, db_default="", max_length=80, verbose_name="signatory’s position in English"
            ),
        ),
    ]
