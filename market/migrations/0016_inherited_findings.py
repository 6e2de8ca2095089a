from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("market", "0015_buyer_applications"),
    ]

    operations = [
        migrations.AddField(
            model_name="findingplan",
            name="is_inherited",
            field=models.BooleanField(editable=False, null=True),
        ),
    ]
