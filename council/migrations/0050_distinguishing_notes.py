"""A note that tells apart two members of one name, and a mark on the seats of both."""

from collections import defaultdict

from django.db import migrations, models

import persian.fields
from persian.text import search_key

HINT = "Tells apart two members of one name, such as a job title or a city. It is shown publicly."


def mark_namesakes(apps, schema_editor):
    """A name is shared if its seats have several accounts, or if staff said that one is another person's."""
    seats = apps.get_model("council", "Seat").objects.using(schema_editor.connection.alias)
    by_name = defaultdict(list)
    for seat in seats.all():
        by_name[search_key(seat.person)].append(seat)
    for rows in by_name.values():
        accounts = {seat.user_id for seat in rows} - {None}
        if len(accounts) > 1 or len({seat.namesake for seat in rows}) > 1:
            seats.filter(pk__in=[seat.pk for seat in rows]).update(is_name_shared=True)


def add_notes(model):
    same = {"blank": True, "db_default": "", "max_length": 80}
    note = persian.fields.NormalisedCharField(verbose_name="distinguishing note", help_text=HINT, **same)
    english = persian.fields.NormalisedCharField(verbose_name="distinguishing note in English", **same)
    return [migrations.AddField(model, "note", note), migrations.AddField(model, "note_en", english)]


class Migration(migrations.Migration):
    dependencies = [("council", "0049_generated_papers")]

    operations = [
        *add_notes("seat"),
        *add_notes("historicalseat"),
        *add_notes("seatelection"),
        migrations.AddField(
            model_name="seat",
            name="is_name_shared",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.RunPython(mark_namesakes, migrations.RunPython.noop),
    ]
