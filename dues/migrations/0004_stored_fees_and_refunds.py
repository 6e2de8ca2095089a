from django.db import migrations, models

from filing.append_only import ForbidUpdate


def restore_trigger(_apps, schema_editor):
    """SQLite rebuilds the table to change a constraint."""
    if schema_editor.connection.vendor == "sqlite":
        for statement in ForbidUpdate("Payment").statements("dues_payment", "sqlite"):
            schema_editor.execute(statement)


def store_fees(apps, schema_editor):
    """Each account stores the fee that it shows today, so no balance changes."""
    schedules, charges, courses, enrolments = (
        apps.get_model(name).objects.using(schema_editor.connection.alias)
        for name in ("dues.FeeSchedule", "dues.Charge", "trainings.Course", "trainings.Enrolment")
    )
    for size in ("micro", "small", "medium", "large"):
        fee = schedules.filter(pk=models.OuterRef("schedule")).values(size)
        charges.filter(size=size).update(amount=models.Subquery(fee))
    enrolments.update(agreed_fee=models.Subquery(courses.filter(pk=models.OuterRef("course")).values("fee")))


class Migration(migrations.Migration):
    dependencies = [
        ("dues", "0003_published_payments"),
        ("trainings", "0021_agreed_fees"),
    ]

    operations = [
        migrations.RunPython(migrations.RunPython.noop, restore_trigger),
        migrations.RemoveConstraint(
            model_name="payment",
            name="duespayment_amount_positive",
        ),
        migrations.AddField(
            model_name="charge",
            name="amount",
            field=models.BigIntegerField(editable=False, null=True),
        ),
        migrations.AddField(
            model_name="charge",
            name="months",
            field=models.PositiveSmallIntegerField(db_default=12, default=12, editable=False, null=True),
        ),
        migrations.AddField(
            model_name="feeschedule",
            name="newcomers_pay",
            field=models.CharField(
                choices=[
                    ("full", "the full fee"),
                    ("months", "for the remaining months, including the month of joining"),
                ],
                db_default="full",
                default="full",
                max_length=6,
                verbose_name="members who join during the year pay",
            ),
        ),
        migrations.AddField(
            model_name="historicalfeeschedule",
            name="newcomers_pay",
            field=models.CharField(
                choices=[
                    ("full", "the full fee"),
                    ("months", "for the remaining months, including the month of joining"),
                ],
                db_default="full",
                default="full",
                max_length=6,
                verbose_name="members who join during the year pay",
            ),
        ),
        migrations.AddConstraint(
            model_name="payment",
            constraint=models.CheckConstraint(
                condition=models.Q(
                    ("amount__gte", 1), models.Q(("amount__lte", -1), ("is_waiver", False)), _connector="OR"
                ),
                name="duespayment_amount_or_refund",
            ),
        ),
        migrations.RunPython(restore_trigger, migrations.RunPython.noop),
        migrations.RunPython(store_fees, migrations.RunPython.noop),
    ]
