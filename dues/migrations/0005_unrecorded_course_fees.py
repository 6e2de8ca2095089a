from django.db import migrations


def mark_unrecorded(apps, schema_editor):
    """Where dues are on, no balance changes. Elsewhere only courses that have a payment record their fees."""
    clusters, courses, versions, payments = (
        apps.get_model(name).objects.using(schema_editor.connection.alias)
        for name in ("council.Cluster", "trainings.Course", "trainings.HistoricalCourse", "dues.Payment")
    )
    if not (clusters.values_list("modules", flat=True).first() or {}).get("dues"):
        paid = payments.exclude(enrolment=None).values("enrolment__course")
        for rows in (courses, versions):
            rows.exclude(id__in=paid).update(records_fees=False)


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0031_modules_logo_and_accent"),
        ("dues", "0004_stored_fees_and_refunds"),
        ("trainings", "0023_recorded_and_standing_fees"),
    ]

    operations = [migrations.RunPython(mark_unrecorded, migrations.RunPython.noop)]
