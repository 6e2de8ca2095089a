import django.db.models.deletion
from django.db import migrations, models

from filing.append_only import AllowCorrections


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0016_seen_by_key"),
        ("filing", "0005_corrected_slips"),
    ]

    operations = [
        migrations.AddField(
            model_name="actionplan",
            name="copied_from",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="copies",
                to="actionplans.actionplan",
                verbose_name="copied from",
            ),
        ),
        migrations.AddField(
            model_name="historicalindicator",
            name="is_yearly",
            field=models.BooleanField(db_default=False, default=False, verbose_name="counted per year"),
        ),
        migrations.AddField(
            model_name="indicator",
            name="copied_from",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="copies",
                to="actionplans.indicator",
                verbose_name="copied from",
            ),
        ),
        migrations.AddField(
            model_name="indicator",
            name="is_yearly",
            field=models.BooleanField(db_default=False, default=False, verbose_name="counted per year"),
        ),
        AllowCorrections("Baseline", columns=["in_force_on"]),
    ]
