from django.db import migrations, models

import persian.fields
from filing.append_only import AddColumn


class Migration(migrations.Migration):
    dependencies = [("council", "0042_uncounted_majority")]

    operations = [
        AddColumn(
            model_name="correction",
            name="text_en",
            field=persian.fields.NormalisedTextField(
                blank=True, db_default="", editable=False, verbose_name="text in English"
            ),
        ),
        migrations.AddField(
            model_name="correction",
            name="facts",
            field=models.JSONField(blank=True, editable=False, null=True),
        ),
    ]
