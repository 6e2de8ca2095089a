from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("reach", "0002_joint_action_plan"),
    ]

    operations = [
        migrations.AddField(
            model_name="visit",
            name="kind",
            field=models.CharField(
                choices=[("visit", "Visit"), ("call", "Phone call")],
                db_default="visit",
                default="visit",
                help_text="A visit counts in the public figure of firms reached. A phone call does not.",
                max_length=5,
                verbose_name="type",
            ),
        ),
    ]
