"""Labels name the mobile number as well as the email address. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("accounts", "0012_digest_choice"),
    ]

    operations = [
        AlterLabels(
            options={
                "earlieraddress": {
                    "verbose_name": "previous email or mobile",
                    "verbose_name_plural": "previous emails and mobiles",
                },
            },
        ),
    ]
