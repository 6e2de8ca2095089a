"""Apply corrections to confirmed minutes for display. The stored document never changes."""

from typing import Any

from django.db.models import Q

from council.models import Decision, Meeting
from filing.models import ValueCorrection

DAYS_AND_PLACE = {"held_on", "starts_at", "place"}
SELDOM_SAID = {"ended_at", "next_on", "next_place"}  # omitted from the document when empty
CLOCKS = {"starts_at", "ended_at"}
OWN = DAYS_AND_PLACE | SELDOM_SAID


def slips_of(meeting: Meeting, document: dict[str, Any]) -> list[ValueCorrection]:
    """What was corrected in a meeting and in its decisions, oldest first. One query."""
    numbers = [one["number"] for item in document["agenda"] for one in item["decisions"] if one["number"]]
    own = Q(model=Meeting._meta.label_lower, object_key=meeting.key)
    of_decisions = Q(model=Decision._meta.label_lower, object_key__in=numbers)
    return list(ValueCorrection.objects.filter(own | of_decisions).order_by("pk"))


def with_corrections(document: dict[str, Any], slips: list[ValueCorrection]) -> dict[str, Any]:
    """The document with the corrections applied."""
    if not slips:
        return document
    facts: dict[str, dict[str, Any]] = {"": {}}
    for slip in slips:
        key = "" if slip.model == Meeting._meta.label_lower else slip.object_key
        value = slip.value[:5] if slip.field in CLOCKS else slip.public_value
        facts.setdefault(key, {})[slip.field] = value
    meeting = document["meeting"] | {name: value for name, value in facts[""].items() if name in OWN}
    meeting = {name: value for name, value in meeting.items() if value or name not in SELDOM_SAID}
    agenda = [
        item | {"decisions": [one | facts.get(one["number"] or "-", {}) for one in item["decisions"]]}
        for item in document["agenda"]
    ]
    return document | {"meeting": meeting, "agenda": agenda}
