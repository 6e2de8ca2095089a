"""Repairs what release 0.2.0 left behind, and lets its announcements take part in later changes."""

import re

from django.db import migrations
from django.db.models import F

OUTCOMES = {
    "local": "local",
    "other_province": "outside",
    "abroad": "outside",
    "cancelled": "cancelled",
    "unknown": "unknown",
}
ANNOUNCEMENT = re.compile(r"need/(\d+)/(\d+)")


def follow_cases(apps, schema_editor):
    """A tender's outcome was copied from its case, and stayed as it was when the case was corrected."""
    needs = apps.get_model("market", "Need").objects.using(schema_editor.connection.alias)
    tenders = needs.filter(state="decided", setad_number__isnull=False, case__isnull=False)
    for need in list(tenders.exclude(case__state="rejected").select_related("case")):
        case = need.case
        amount = None if case.winner == "cancelled" else case.amount
        facts = {"outcome": OUTCOMES[case.winner], "amount": amount, "decided_on": case.decided_on}
        if any(getattr(need, name) != value for name, value in facts.items()):
            needs.filter(pk=need.pk).update(**facts, row_version=F("row_version") + 1)


def name_announcements(apps, schema_editor):
    """The key says which firm was told of which request. Only requests that can still change matter."""
    alias = schema_editor.connection.alias
    needs = apps.get_model("market", "Need").objects.using(alias).filter(state__in=["open", "closed"])
    messages = apps.get_model("post", "Message").objects.using(alias)
    for pk in list(needs.values_list("pk", flat=True)):
        rows = messages.filter(kind_name="", key__startswith=f"need/{pk}/")
        rows = [row for row in rows if ANNOUNCEMENT.fullmatch(row.key)]
        for row in rows:
            row.kind_name, row.about = "market.announcement", f"market.need/{pk}"
            row.facts = {"firm": int(row.key.rpartition("/")[2]), "asks": int("/letters/start/" in row.body)}
        messages.bulk_update(rows, ["kind_name", "about", "facts"], batch_size=200)


class Migration(migrations.Migration):
    dependencies = [("market", "0012_former_members_and_corrections"), ("post", "0011_kinds_and_owners")]

    operations = [
        migrations.RunPython(follow_cases, migrations.RunPython.noop),
        migrations.RunPython(name_announcements, migrations.RunPython.noop),
    ]
