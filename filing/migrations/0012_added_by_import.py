from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("filing", "0011_withholding"),
    ]

    operations = [
        migrations.AddField(
            model_name="importbatch",
            name="added",
            field=models.JSONField(db_default=[], default=list),
        ),
    ]
