from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("actionplans", "0031_texts_of_open_motions")]

    operations = [
        migrations.AddField(
            model_name="indicatorreading",
            name="is_automatic",
            field=models.BooleanField(blank=True, editable=False, null=True),
        ),
        migrations.AddField(
            model_name="verification",
            name="is_replacement",
            field=models.BooleanField(blank=True, editable=False, null=True),
        ),
    ]
