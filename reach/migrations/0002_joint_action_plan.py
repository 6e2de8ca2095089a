from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("reach", "0001_initial"), ("members", "0036_remove_joint_action_plan")]

    operations = [
        migrations.CreateModel(
            name="JointActionPlan",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "action",
                    models.OneToOneField(
                        on_delete=models.CASCADE,
                        related_name="plan_link",
                        to="members.jointaction",
                        verbose_name="joint action",
                    ),
                ),
                (
                    "plan",
                    models.ForeignKey(
                        on_delete=models.CASCADE,
                        related_name="+",
                        to="actionplans.actionplan",
                        verbose_name="related action plan",
                    ),
                ),
            ],
            options={"verbose_name": "related action plan", "default_permissions": ()},
        ),
    ]
