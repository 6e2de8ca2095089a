from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("members", "0036_remove_joint_action_plan")]

    operations = [
        migrations.AddField("returnround", "warned_on", models.DateField(editable=False, null=True)),
        migrations.AddField(
            "returnround", "is_verdict_whole", models.BooleanField(db_default=False, default=False, editable=False)
        ),
    ]
