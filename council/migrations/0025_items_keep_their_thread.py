from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0024_elections_and_names_repaired"),
    ]

    operations = [
        migrations.AddField(
            model_name="agendaitem",
            name="thread",
            field=models.BigIntegerField(blank=True, db_index=True, editable=False, null=True),
        ),
        migrations.AddField(
            model_name="invitation",
            name="proposals",
            field=models.JSONField(editable=False, null=True, verbose_name="proposals as they were sent"),
        ),
    ]
