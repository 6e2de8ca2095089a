import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0031_modules_logo_and_accent"),
        ("filing", "0010_english_labels"),
    ]

    operations = [
        migrations.AddField(
            model_name="historicalinstitution",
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
        migrations.AddField(
            model_name="institution",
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
    ]
