from django.db import migrations


def recall_copies(apps, schema_editor):
    """Earlier copies show the words and files of reports that were taken back, and private numbers in the others."""
    apps.get_model("editions", "StaticCopy").objects.filter(state="done").update(is_recalled=True)


class Migration(migrations.Migration):
    dependencies = [("editions", "0011_recall_static_copies")]

    operations = [migrations.RunPython(recall_copies, migrations.RunPython.noop)]
