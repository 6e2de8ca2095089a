from django.db import migrations, models

from filing.append_only import AddColumn


class Migration(migrations.Migration):
    dependencies = [("members", "0046_hide_refused_details")]

    operations = [
        AddColumn(
            model_name="firmreview",
            name="effective_on",
            field=models.DateField(blank=True, editable=False, null=True),
        ),
    ]
