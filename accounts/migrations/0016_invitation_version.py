from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("accounts", "0015_account_history"),
    ]

    operations = [
        migrations.AddField(
            model_name="user",
            name="invitation_version",
            field=models.PositiveIntegerField(db_default=0, default=0, editable=False),
        ),
    ]
