from django.db import migrations

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("members", "0040_withdrawn_figures_and_undone_steps"),
    ]

    operations = [
        migrations.RemoveConstraint(
            model_name="firm",
            name="firm_has_its_identifier",
        ),
        migrations.AlterField(
            model_name="firm",
            name="city",
            field=persian.fields.NormalisedCharField(blank=True, max_length=60, verbose_name="city"),
        ),
        migrations.AlterField(
            model_name="historicalfirm",
            name="city",
            field=persian.fields.NormalisedCharField(blank=True, max_length=60, verbose_name="city"),
        ),
    ]
