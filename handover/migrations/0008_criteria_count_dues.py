from django.db import migrations

MEASURES = {"committed-members": "paying-members", "own-income": "dues-income"}


def count_dues(apps, schema_editor):
    """The two default criteria about dues show their counts, unless staff chose another measure."""
    for key, measure in MEASURES.items():
        apps.get_model("handover", "Criterion").objects.filter(key=key, counted="").update(counted=measure)


class Migration(migrations.Migration):
    dependencies = [("handover", "0007_english_labels")]

    operations = [migrations.RunPython(count_dues, migrations.RunPython.noop)]
