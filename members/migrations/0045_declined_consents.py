from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("members", "0044_unrecorded_size")]

    operations = [
        migrations.AddField(
            model_name=model_name,
            name=name,
            field=models.JSONField(blank=True, editable=False, null=True),
        )
        for model_name in ("firm", "historicalfirm")
        for name in ("declined_consents", "doubted_consents")
    ]
