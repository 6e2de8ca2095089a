from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("post", "0014_failed_recipients"),
    ]

    operations = [
        migrations.AlterField(
            model_name="message",
            name="drop_reason",
            field=models.CharField(
                blank=True,
                choices=[
                    (
                        "obsolete",
                        "The message no longer applies, or the recipient is no longer entitled to receive it.",
                    ),
                    ("superseded", "The item this message is about was changed or cancelled before it was sent."),
                    ("account_closed", "The recipient's account was closed."),
                    ("address_changed", "The email or mobile number no longer belongs to the recipient."),
                    ("erased", "The personal data in this message was erased."),
                    ("cancelled", "Staff cancelled this message."),
                ],
                db_default="",
                editable=False,
                max_length=20,
                verbose_name="reason",
            ),
        ),
    ]
