from django.db import migrations


def copy_date(apps, schema_editor):
    closing = apps.get_model("handover", "HandoverClosing").objects.filter(state="closed").first()
    if closing:
        apps.get_model("council", "Cluster").objects.update(handed_over_on=closing.closed_on)


class Migration(migrations.Migration):
    dependencies = [("handover", "0008_criteria_count_dues"), ("council", "0034_network_years")]

    operations = [migrations.RunPython(copy_date, migrations.RunPython.noop)]
