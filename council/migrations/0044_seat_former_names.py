from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("council", "0043_notes_state_facts")]

    operations = [
        migrations.AddField(
            model_name="seat",
            name="former_names",
            field=models.JSONField(
                blank=True, db_default=[], default=list, editable=False, verbose_name="former names"
            ),
        ),
    ]
