"""A sample's verified indicator readings, beside what the portal says of the same things."""

from collections import Counter
from decimal import Decimal

from actionplans.models import Indicator, IndicatorReading, ProgressEntry
from actionplans.registries.measures import with_live
from council.models import Seat


def verified(**filters):
    readings = IndicatorReading.objects.verified().filter(**filters).order_by("as_of")
    return [(reading, reading.verifications.latest("pk").value) for reading in readings]


def values_by_day(title):
    """Of the indicators with this English title, in all years."""
    return {reading.as_of: value for reading, value in verified(indicator__title_en=title)}


def measured_pairs():
    """For each reading of an indicator that has a measure: its value, and the measure's count on its day."""
    pairs = {}
    for reading, value in verified(indicator__measure__gt=""):
        rows = Indicator.objects.filter(pk=reading.indicator_id)
        count = with_live(rows, reading.as_of, only=[reading.indicator.measure]).get().live
        pairs[f"{reading.indicator.key} {reading.as_of}"] = (round(value), count and round(Decimal(count)))
    assert pairs
    return pairs


def miscounted():
    return {name: pair for name, pair in measured_pairs().items() if pair[0] != pair[1]}


def texts_shared_by_plans():
    """Notes, obstacles and corrective actions that two plans of one year both use."""
    plans = {}
    fields = ("narrative", "obstacle", "obstacle_en", "corrective_action", "corrective_action_en")
    for year, plan, *texts in ProgressEntry.objects.values_list("activity__plan__year", "activity__plan", *fields):
        for text in filter(None, texts):
            plans.setdefault((year, text), set()).add(plan)
    return [text for (_year, text), users in plans.items() if len(users) > 1]


def repeated_notes():
    """Notes that one activity has in more than one report."""
    notes = Counter(ProgressEntry.objects.exclude(narrative="").values_list("activity", "narrative"))
    return [note for (_activity, note), count in notes.items() if count > 1]


def seat_domains():
    """The domain at which each seat is invited; empty for a seat without an address."""
    return {(seat.user.email if seat.user else seat.email).partition("@")[2] for seat in Seat.objects.all()}
