from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("filing", "0012_added_by_import"),
    ]

    operations = [
        migrations.AddField(
            model_name="importbatch",
            name="attached",
            field=models.JSONField(db_default=[], default=list),
        ),
    ]
