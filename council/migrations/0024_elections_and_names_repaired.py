"""Link past elections to their seats, move first days that missed a corrected date, and recover former names."""

import datetime as dt

from django.db import migrations
from django.db.models import F
from django.utils import timezone

DAY = dt.timedelta(days=1)


def link_elections(apps, schema_editor):
    """Adoption opened one seat for each election, in their order; the history also holds seats deleted since."""
    seats, history = (apps.get_model("council", name).objects for name in ("Seat", "HistoricalSeat"))
    for decision in apps.get_model("council", "Decision").objects.filter(state="adopted", seat_elections__isnull=False):
        opened = history.filter(history_type="+", elected_by_id=decision.pk).order_by("id")
        elections = list(decision.seat_elections.order_by("pk"))
        if len(opened) != len(elections):
            continue
        for election, first in zip(elections, opened, strict=True):
            election.opened_seat = seats.filter(pk=first.id, elected_by=decision).first()
            versions = history.filter(id=election.replaces_id, history_id__lt=first.history_id)
            before = list(versions.order_by("-history_id")[1:2])  # the newest one is the change by the decision
            election.replaced_until = before[0].valid_to if before else None
            election.save(update_fields=["opened_seat", "replaced_until"])


def follow_corrected_dates(apps, schema_editor):
    """Only where nobody has touched the days since and both seats keep a valid period; the rest is listed for staff."""
    seats, history = (apps.get_model("council", name).objects for name in ("Seat", "HistoricalSeat"))
    corrections = apps.get_model("filing", "ValueCorrection").objects.filter(model="council.decision")
    elections = apps.get_model("council", "SeatElection").objects.filter(valid_from=None, opened_seat__isnull=False)
    for election in elections.exclude(opened_seat__valid_from=F("decision__adopted_on")):
        seat, replaced, day = election.opened_seat, election.replaces, election.decision.adopted_on
        old = seat.valid_from
        was_copied = corrections.filter(row_id=election.decision_id, field="adopted_on", former=old.isoformat())
        if not was_copied.exists() or history.filter(id=seat.pk).exclude(valid_from=old).exists():
            continue
        if seat.valid_to is not None and seat.valid_to < day:
            continue
        if replaced is not None:
            if replaced.valid_to != old - DAY or replaced.valid_from >= day:
                continue
            last = min(day - DAY, election.replaced_until or dt.date.max)
            seats.filter(pk=replaced.pk).update(valid_to=last, row_version=F("row_version") + 1)
        seats.filter(pk=seat.pk).update(valid_from=day, row_version=F("row_version") + 1)


def institutions_in(value):
    if isinstance(value, dict) and value.keys() == {"key", "name", "name_en"}:
        yield value
    elif isinstance(value, dict | list):
        for part in value.values() if isinstance(value, dict) else value:
            yield from institutions_in(part)


def begin_history_of_names(apps, schema_editor):
    """Confirmed minutes say what an institution was called at each meeting; today's name follows the last of them."""
    history = apps.get_model("council", "HistoricalInstitution").objects
    names, last_seen = {}, {}
    for minutes in apps.get_model("council", "Minutes").objects.order_by("confirmed_at", "pk").iterator():
        day = dt.date.fromisoformat(minutes.document["meeting"]["held_on"])
        start = dt.datetime.combine(day, dt.time(), timezone.get_default_timezone())
        for named in institutions_in(minutes.document):
            versions, name = names.setdefault(named["key"], []), (named["name"], named["name_en"])
            if not versions or versions[-1][1] != name:
                versions.append((max(start, last_seen.get(named["key"], start)), name))
            last_seen[named["key"]] = minutes.confirmed_at
    columns = [field.attname for field in history.model._meta.fields if not field.name.startswith("history_")]
    for row in apps.get_model("council", "Institution").objects.values(*columns):
        versions, name = names.get(row["key"], []), (row["name"], row["name_en"])
        if not versions or versions[-1][1] != name:
            versions.append((last_seen.get(row["key"], timezone.now()), name))
        for place, (since, (persian, english)) in enumerate(versions):
            values = row | {"name": persian, "name_en": english}
            history.create(**values, history_date=since, history_type="~" if place else "+")


class Migration(migrations.Migration):
    dependencies = [("council", "0023_ballots_and_past_names"), ("filing", "0005_corrected_slips")]

    operations = [
        migrations.RunPython(link_elections, migrations.RunPython.noop),
        migrations.RunPython(follow_corrected_dates, migrations.RunPython.noop),
        migrations.RunPython(begin_history_of_names, migrations.RunPython.noop),
    ]
