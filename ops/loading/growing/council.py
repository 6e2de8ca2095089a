"""Many decisions in meetings of the sample's years, with the electorate of a decision that the sample adopted."""

import datetime as dt
import re
from collections.abc import Iterator
from random import Random

from core.data_files.files import noon
from council.models import AgendaItem, Attendance, Decision, Meeting, ProgramYear
from council.services.minutes import freeze_minutes, frozen_line
from council.services.words import keep_words
from filing.services import record_change
from ops.loading.growing.pouring import Book, pour, write_lines
from persian.jalali import today

MOST_MEETINGS = MOST_DECISIONS = 99  # in a year, in a meeting: numbers have two digits
FEWEST = 8  # decisions of a meeting
ON_AN_ITEM = 12
LIKE = [
    "by_consensus",
    "by_majority",
    "votes_for",
    "votes_against",
    "votes_abstain",
    "chair_vote",
    "snapshot",
    "recorded_by_id",
]
COLUMNS = ["agenda_item_id", "number", "text", "state", "adopted_on", "recorded_at", "is_sample", *LIKE]
CLAUSE = re.compile(r"[.؛;\n]+\s*")


def grow_decisions(amount: int) -> None:
    """Add so many adopted decisions with published minutes, as far as numbers reach: 99 meetings of 99 in each year."""
    patterns = [row for row in map(pattern_of, ProgramYear.objects.order_by("year")) if row]
    free = {row.agenda_item.meeting.year: free_numbers(row.agenda_item.meeting.year) for row in patterns}
    room = sum(map(len, free.values()))
    if amount <= 0 or not room:
        return
    each = min(MOST_DECISIONS, max(FEWEST, -(-amount // room)))
    clauses = clauses_of()
    chance = Random(1403)  # noqa: S311  (the same decisions at every run)
    for place, pattern in enumerate(patterns):
        year = pattern.agenda_item.meeting.year
        share = amount * (place + 1) // len(patterns) - amount * place // len(patterns)
        for number in free[year][: -(-share // each)]:
            hold_meeting(pattern, number, min(each, share), clauses, chance)
            share -= each


def pattern_of(year: ProgramYear) -> Decision | None:
    """A decision that the council adopted in a meeting of the sample, as an example of its year."""
    rows = Decision.objects.adopted().filter(agenda_item__meeting__year=year, is_sample=True, source=None)
    published = rows.filter(agenda_item__meeting__state=Meeting.State.PUBLISHED, confidential_until=None)
    return published.select_related("agenda_item__meeting__year", "recorded_by").order_by("pk").first()


def free_numbers(year: ProgramYear) -> list[int]:
    taken = set(year.meetings.values_list("number", flat=True))
    return [number for number in range(1, MOST_MEETINGS + 1) if number not in taken]


def clauses_of() -> list[str]:
    """The parts of what the sample decided, out of which the new texts are put together."""
    texts = Decision.objects.adopted().filter(is_sample=True, confidential_until=None).order_by("pk")
    clauses = {part.strip() for text in texts.values_list("text", flat=True) for part in CLAUSE.split(text)}
    return sorted(clauses - {""})


def hold_meeting(pattern: Decision, number: int, amount: int, clauses: list[str], chance: Random) -> None:
    """Create a published meeting with agenda, attendance, decisions and minutes."""
    like = pattern.agenda_item.meeting
    last = min(like.year.end, today())
    held_on = like.year.start + dt.timedelta(days=(last - like.year.start).days * number // (MOST_MEETINGS + 1))
    meeting = Meeting.objects.create(
        year=like.year, number=number, held_on=held_on, starts_at=like.starts_at, place=like.place,
        presider=like.presider, state=Meeting.State.PUBLISHED, is_sample=True,
    )  # fmt: skip
    items = AgendaItem.objects.bulk_create(
        AgendaItem(meeting=meeting, order=order, kind=AgendaItem.Kind.DECISION, title=chance.choice(clauses)[:300])
        for order in range(1, -(-amount // ON_AN_ITEM) + 1)
    )
    Attendance.objects.bulk_create(
        Attendance(meeting=meeting, seat=row.seat, status=row.status, by_alternate=row.by_alternate)
        for row in like.attendances.select_related("seat")
    )
    rows = list(decisions(pattern, meeting, items, amount, clauses, chance))
    pour(Decision, COLUMNS, rows)
    keep_words(Decision.objects.filter(agenda_item__meeting=meeting))
    book = Book(Decision, pattern.recorded_by)
    write_lines(book.line(row[1], "proposed", "adopted", noon(held_on)) for row in rows)
    minutes = freeze_minutes(meeting, by=pattern.recorded_by)
    held = Meeting.State.HELD
    confirmed = Meeting.State.CONFIRMED
    by = pattern.recorded_by
    record_change(meeting, by=by, old=held, new=confirmed, why=frozen_line(minutes), at=noon(held_on))


def decisions(
    pattern: Decision, meeting: Meeting, items: list[AgendaItem], amount: int, clauses: list[str], chance: Random
) -> Iterator[tuple]:
    same = [getattr(pattern, name) for name in LIKE]
    for place in range(amount):
        number = f"{meeting.year.year}/{meeting.number:02d}-{place + 1:02d}"
        text = "؛ ".join(dict.fromkeys([chance.choice(clauses), chance.choice(clauses)]))
        item = items[place // ON_AN_ITEM]
        day = meeting.held_on
        yield item.pk, number, text, Decision.State.ADOPTED, day, noon(day), True, *same
