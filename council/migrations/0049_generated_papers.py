"""Record which papers were generated, and for which proposal. The origin of existing files stays unknown (NULL)."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("council", "0048_comments_on_plans")]

    operations = [
        migrations.AddField(
            model_name="meetingfile",
            name="made_for",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.CASCADE,
                related_name="+",
                to="council.decision",
                verbose_name="proposal",
            ),
        ),
        migrations.AddField(
            model_name="meetingfile",
            name="generated_as",
            field=models.CharField(blank=True, editable=False, max_length=100, null=True),
        ),
        migrations.AddField(
            model_name="meetingfile",
            name="snapshot",
            field=models.JSONField(blank=True, editable=False, null=True),
        ),
    ]
