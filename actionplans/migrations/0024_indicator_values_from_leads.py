import django.core.validators
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0023_replaced_indicators_and_zero_budgets"),
        ("council", "0035_opening_line_and_signatory"),
        ("filing", "0010_english_labels"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.RemoveConstraint(
            model_name="leadreport",
            name="leadreport_taken_into_an_entry",
        ),
        migrations.AddField(
            model_name="leadreport",
            name="definition",
            field=models.TextField(blank=True, db_default="", default="", editable=False, verbose_name="indicator"),
        ),
        migrations.AddField(
            model_name="leadreport",
            name="indicator",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="lead_reports",
                to="actionplans.indicator",
                verbose_name="indicator",
            ),
        ),
        migrations.AddField(
            model_name="leadreport",
            name="reading",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="lead_reports",
                to="actionplans.indicatorreading",
                verbose_name="indicator reading",
            ),
        ),
        migrations.AddField(
            model_name="leadreport",
            name="value",
            field=models.DecimalField(blank=True, decimal_places=2, max_digits=18, null=True, verbose_name="value"),
        ),
        migrations.AlterField(
            model_name="leadreport",
            name="activity",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="lead_reports",
                to="actionplans.activity",
                verbose_name="activity",
            ),
        ),
        migrations.AlterField(
            model_name="leadreport",
            name="percent",
            field=models.DecimalField(
                blank=True,
                decimal_places=2,
                max_digits=5,
                null=True,
                validators=[django.core.validators.MinValueValidator(0), django.core.validators.MaxValueValidator(100)],
                verbose_name="percent complete",
            ),
        ),
        migrations.AlterField(
            model_name="leadreport",
            name="text",
            field=persian.fields.NormalisedTextField(blank=True, verbose_name="what was done"),
        ),
        migrations.AddConstraint(
            model_name="leadreport",
            constraint=models.CheckConstraint(
                condition=models.Q(
                    models.Q(
                        ("activity__isnull", False),
                        ("indicator", None),
                        ("percent__isnull", False),
                        ("reading", None),
                        ("value", None),
                    ),
                    models.Q(
                        ("activity", None),
                        ("entry", None),
                        ("indicator__isnull", False),
                        ("percent", None),
                        ("value__isnull", False),
                    ),
                    _connector="OR",
                ),
                name="leadreport_has_one_subject",
            ),
        ),
        migrations.AddConstraint(
            model_name="leadreport",
            constraint=models.CheckConstraint(
                condition=models.Q(
                    models.Q(("entry__isnull", False), ("state", "taken")),
                    models.Q(("reading__isnull", False), ("state", "taken")),
                    models.Q(models.Q(("state", "taken"), _negated=True), ("entry", None), ("reading", None)),
                    _connector="OR",
                ),
                name="leadreport_taken_into_an_entry",
            ),
        ),
    ]
