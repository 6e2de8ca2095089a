from django.db import migrations, models

from filing.append_only import AddColumn, AllowCorrections


class Migration(migrations.Migration):
    dependencies = [("actionplans", "0032_replaced_reports")]

    operations = [
        *(
            AddColumn(
                model_name=model,
                name="has_dates",
                field=models.BooleanField(editable=False, null=True, verbose_name="dates were given"),
            )
            for model in ("activity", "historicalactivity", "baselineactivity")
        ),
        AllowCorrections("BaselineActivity", columns=["start"]),
    ]
