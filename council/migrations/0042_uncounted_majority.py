from django.db import migrations, models

from filing.append_only import AddColumn, AllowCorrections


class Migration(migrations.Migration):
    dependencies = [("council", "0041_shared_papers")]

    operations = [
        AddColumn(
            model_name="decision",
            name="by_majority",
            field=models.BooleanField(db_default=False, default=False, verbose_name="by a majority; not counted"),
        ),
        AllowCorrections(  # again, so that the trigger covers the new column
            "Decision",
            columns=["text", "text_en", "adopted_on"],
            when="OLD.state = 'adopted'",
            message="an adopted decision never changes",
        ),
    ]
