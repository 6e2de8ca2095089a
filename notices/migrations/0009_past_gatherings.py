from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("notices", "0008_gathering_plan")]

    operations = [
        migrations.AddField(
            model_name="notice",
            name="is_retrospective",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
    ]
