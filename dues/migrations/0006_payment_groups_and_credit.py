from django.db import migrations, models

from filing.append_only import AddColumn


class Migration(migrations.Migration):
    dependencies = [("dues", "0005_unrecorded_course_fees")]

    operations = [
        AddColumn(
            model_name="payment",
            name="is_credit_transfer",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddField(
            model_name="payment",
            name="group",
            field=models.UUIDField(blank=True, editable=False, null=True),
        ),
        migrations.AddIndex(model_name="payment", index=models.Index(fields=["group"], name="duespayment_group")),
    ]
