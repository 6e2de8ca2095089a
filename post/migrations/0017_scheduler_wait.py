import datetime as dt

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("post", "0016_drop_without_channel"),
    ]

    operations = [
        migrations.AddField(
            model_name="signoflife",
            name="running_time",
            field=models.DurationField(db_default=dt.timedelta(0), default=dt.timedelta),
        ),
    ]
