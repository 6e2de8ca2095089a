"""Join the items that were already carried to other meetings into threads, which restores their confidentiality.

Their papers also reach the later meeting, as long as its minutes are open.
"""

from django.db import migrations

OPEN = ("draft", "called", "held")


def join_threads(apps, schema_editor):
    items = apps.get_model("council", "AgendaItem").objects
    files = apps.get_model("council", "MeetingFile").objects
    carried = items.filter(carried_from__isnull=False).order_by("pk")
    earlier = {}  # for each item, those that it continues, the first one first
    for key, source, meeting, state in list(carried.values_list("pk", "carried_from", "meeting", "meeting__state")):
        earlier[key] = [*earlier.get(source, []), source]
        items.filter(pk__in=[key, source]).update(thread=earlier[key][0])
        if state in OPEN:
            copy_papers(files, earlier[key], key, meeting)


def copy_papers(files, sources, item, meeting):
    there = set(files.filter(agenda_item=item).values_list("file", flat=True))
    for paper in list(files.filter(agenda_item__in=sources).order_by("pk")):
        if paper.file_id not in there:
            there.add(paper.file_id)
            paper.pk, paper.agenda_item_id, paper.meeting_id = None, item, meeting
            paper.save(force_insert=True)


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0025_items_keep_their_thread"),
    ]

    operations = [
        migrations.RunPython(join_threads, migrations.RunPython.noop),
    ]
