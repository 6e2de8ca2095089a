from django.db import migrations, models

from filing.append_only import AddColumn

LABEL = "record this course’s fees in the portal"


class Migration(migrations.Migration):
    dependencies = [("trainings", "0022_name_of_firm_account")]

    operations = [
        AddColumn("course", "records_fees", models.BooleanField(LABEL, db_default=True, default=True)),
        AddColumn("historicalcourse", "records_fees", models.BooleanField(LABEL, db_default=True, default=True)),
        AddColumn("enrolment", "fee_stands", models.BooleanField(db_default=False, default=False, editable=False)),
    ]
