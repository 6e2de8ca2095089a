from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("notices", "0005_finish_cancelled_notices")]

    operations = [
        migrations.AddField(
            model_name="notice",
            name="is_paused",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
    ]
