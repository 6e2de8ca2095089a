import django.db.models.deletion
from django.db import migrations, models

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0027_english_labels"),
        ("filing", "0010_english_labels"),
    ]

    operations = [
        migrations.AddField(
            model_name="cluster",
            name="has_sample_introduction",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddField(
            model_name="cluster",
            name="headline",
            field=persian.fields.NormalisedCharField(
                blank=True,
                db_default="",
                help_text="A few words about the cluster’s aim. If empty, the cluster’s name is shown.",
                max_length=80,
                verbose_name="home page headline",
            ),
        ),
        migrations.AddField(
            model_name="cluster",
            name="headline_en",
            field=persian.fields.NormalisedCharField(
                blank=True, db_default="", max_length=80, verbose_name="home page headline in English"
            ),
        ),
        migrations.AddField(
            model_name="cluster",
            name="picture",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="filing.storedfile",
                verbose_name="home page picture",
            ),
        ),
        migrations.AddField(
            model_name="cluster",
            name="purpose",
            field=persian.fields.NormalisedTextField(
                blank=True,
                db_default="",
                help_text="One sentence for the home page: who is in the cluster and what it does for them.",
                max_length=300,
                verbose_name="purpose of the cluster",
            ),
        ),
        migrations.AddField(
            model_name="cluster",
            name="purpose_en",
            field=persian.fields.NormalisedTextField(
                blank=True, db_default="", max_length=300, verbose_name="purpose of the cluster in English"
            ),
        ),
    ]
