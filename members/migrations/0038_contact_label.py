"""Labels name the mobile number as well as the email address. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("members", "0037_surveys_publish_at_closing"),
    ]

    operations = [
        AlterLabels(fields={"enquiry.contact": {"verbose_name": "email or mobile for the reply"}}),
    ]
