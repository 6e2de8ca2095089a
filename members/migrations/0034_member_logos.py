import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("filing", "0010_english_labels"),
        ("members", "0033_joint_action_firms_plan_amount"),
    ]

    operations = [
        migrations.AddField(
            model_name="directoryentry",
            name="logo",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.SET_NULL, related_name="+", to="filing.storedfile"
            ),
        ),
        migrations.AddField(
            model_name="firm",
            name="logo",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="filing.storedfile",
                verbose_name="logo",
            ),
        ),
        migrations.AddField(
            model_name="historicalfirm",
            name="logo",
            field=models.ForeignKey(
                blank=True,
                db_constraint=False,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.DO_NOTHING,
                related_name="+",
                to="filing.storedfile",
                verbose_name="logo",
            ),
        ),
    ]
