"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("accounts", "0010_replaced_addresses"),
    ]

    operations = [
        AlterLabels(
            fields={
                "user.email": {"verbose_name": "email address"},
                "user.is_active": {"verbose_name": "can sign in"},
                "user.is_staff": {"verbose_name": "staff access"},
                "waitingnote.checked_on": {"verbose_name": "checked on"},
                "waitingnote.counts": {"verbose_name": "pending items"},
                "waitingnote.told_on": {"verbose_name": "last message sent on"},
            },
            options={
                "earlieraddress": {"verbose_name": "previous address", "verbose_name_plural": "previous addresses"},
                "user": {"permissions": [("pseudonymise_user", "Can replace a person’s data with a number")]},
                "waitingnote": {"verbose_name": "pending work note", "verbose_name_plural": "pending work notes"},
            },
            constraints={"user.user_email_or_mobile": "Enter an email address, a mobile number or both."},
        ),
    ]
