from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("filing", "0013_attached_rows"),
    ]

    operations = [
        migrations.AddField(
            model_name="importbatch",
            name="row_hashes",
            field=models.JSONField(db_default=[], default=list),
        ),
    ]
