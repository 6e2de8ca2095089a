import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("members", "0031_match_keys_of_both_names"),
    ]

    operations = [
        migrations.AddField(
            model_name="returnround",
            name="sales_growth",
            field=models.JSONField(editable=False, null=True),
        ),
        migrations.AddField(
            model_name="returnround",
            name="verdict",
            field=models.JSONField(db_default={}, default=dict, editable=False),
        ),
        migrations.CreateModel(
            name="VerdictBallot",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("pending", models.JSONField(default=dict)),
                ("counted", models.JSONField(default=list)),
                (
                    "firm",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to="members.firm"),
                ),
                (
                    "round",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="ballots", to="members.returnround"
                    ),
                ),
            ],
            options={
                "verbose_name": "members’ verdict",
                "verbose_name_plural": "members’ verdict",
                "default_permissions": (),
                "constraints": [models.UniqueConstraint(fields=("round", "firm"), name="verdictballot_once")],
            },
        ),
    ]
