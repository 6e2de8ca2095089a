from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("post", "0013_english_labels")]

    operations = [
        migrations.AddField("channelstate", "last_failed_at", models.DateTimeField(null=True)),
        migrations.AddField("channelstate", "recipients", models.JSONField(null=True)),
    ]
