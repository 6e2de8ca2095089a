import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0027_long_titles_and_responsible"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name="VisitWithdrawal",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
            ],
            options={
                "verbose_name": "withdrawn visit",
                "verbose_name_plural": "withdrawn visits",
                "default_permissions": (),
            },
        ),
        migrations.AddField(
            model_name="verification",
            name="is_withdrawal",
            field=models.BooleanField(blank=True, editable=False, null=True),
        ),
        migrations.AddIndex(
            model_name="verification",
            index=models.Index(
                condition=models.Q(("verdict", "returned")), fields=["entry", "reading"], name="verification_returns"
            ),
        ),
        migrations.AddField(
            model_name="visitwithdrawal",
            name="visit",
            field=models.OneToOneField(
                on_delete=django.db.models.deletion.CASCADE,
                related_name="withdrawal",
                to="actionplans.supervisionvisit",
            ),
        ),
    ]
