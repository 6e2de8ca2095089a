from typing import Any

from django.db import migrations
from django.db.models.functions import Coalesce
from django.utils.timezone import localdate


def fill_leaving_dates(apps: Any, schema_editor: Any) -> None:
    """Earlier releases ended a membership on the day that its end was recorded."""
    firms = apps.get_model("members", "Firm").objects
    former = firms.filter(active_since__isnull=False).exclude(state__in=["active", "suspended"])
    endings = apps.get_model("members", "FirmReview").objects.filter(act="left").order_by("at", "pk")
    for firm, at in dict(endings.values_list(Coalesce("firm__merged_into", "firm"), "at")).items():
        former.filter(pk=firm).update(left_on=localdate(at))


class Migration(migrations.Migration):
    dependencies = [("members", "0042_leaving_date")]

    operations = [migrations.RunPython(fill_leaving_dates, migrations.RunPython.noop)]
