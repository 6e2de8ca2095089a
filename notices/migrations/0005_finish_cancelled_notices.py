from django.db import migrations
from django.db.models import F, Q


def finish_cancelled_notices(apps, schema_editor):
    """Queue nothing more for notices that are already cancelled, and drop their unsent invitations and reminders."""
    cancelled = apps.get_model("notices", "Notice").objects.filter(state="cancelled")
    unsent = apps.get_model("post", "Message").objects.filter(state__in=["waiting", "failed"])
    for pk in cancelled.values_list("pk", flat=True):
        about = Q(key__startswith=f"notice-new/{pk}/") | Q(key__startswith=f"notice-tomorrow/{pk}/")
        unsent.filter(about).update(state="dropped", drop_reason="superseded")
    cancelled.filter(told_at=None).update(told_at=F("changed_at"))


class Migration(migrations.Migration):
    dependencies = [("notices", "0004_corrections_and_authors"), ("post", "0011_kinds_and_owners")]

    operations = [migrations.RunPython(finish_cancelled_notices, migrations.RunPython.noop)]
