import django.core.validators
import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0021_amendments_and_baseline_terms"),
        ("members", "0032_verdict_and_sales_growth"),
    ]

    operations = [
        migrations.AddField(
            model_name="jointaction",
            name="amount",
            field=models.PositiveBigIntegerField(
                blank=True,
                null=True,
                validators=[django.core.validators.MaxValueValidator(1000000000000000)],
                verbose_name="amount (rials)",
            ),
        ),
        migrations.AddField(
            model_name="jointaction",
            name="firms",
            field=models.ManyToManyField(
                blank=True, related_name="joint_actions", to="members.firm", verbose_name="firms"
            ),
        ),
        migrations.AddField(
            model_name="jointaction",
            name="is_sample",
            field=models.BooleanField(db_default=False, default=False, editable=False, verbose_name="sample"),
        ),
        migrations.AddField(
            model_name="jointaction",
            name="plan",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="+",
                to="actionplans.actionplan",
                verbose_name="related action plan",
            ),
        ),
        migrations.AddField(
            model_name="jointaction",
            name="row_version",
            field=models.PositiveIntegerField(db_default=0, default=0, editable=False),
        ),
        migrations.AlterField(
            model_name="jointaction",
            name="network",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.CASCADE,
                related_name="actions",
                to="members.network",
                verbose_name="network",
            ),
        ),
    ]
