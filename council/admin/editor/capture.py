"""The line at the foot of the editor: one sentence becomes a remark, a proposal, an action item or text.

``صمت: …`` is a remark of the institution of that name, ``رئیس: …`` what that member said, ``مصوبه: …`` or
``مصوبه به اجماع: …`` a proposal, ``پیگیری نایل ۱۵ تیر: …`` an action item with its owner and last day, ``بند: …`` a new
agenda item, ``یادداشت: …`` a working note that is never published; any other line is text of the item in the minutes.
``مصوبه به اکثریت آرا: …`` is a proposal whose votes were not counted.
"""

import re
from dataclasses import dataclass

from django.core.exceptions import ValidationError
from django.db import models
from django.utils.translation import gettext_lazy as _

from council.models import Institution, Seat
from council.models.decision import BY_MAJORITY
from persian.digits import to_latin
from persian.jalali import MONTHS_EN, MONTHS_FA, days_in_month, format_day, parse_any_day, to_gregorian, to_jalali
from persian.text import normalise, search_key


class Kind(models.TextChoices):
    AUTO = "auto", _("detect automatically")
    REMARK = "rem", _("remark")
    DECISION = "dec", _("decision")
    ACTION = "act", _("action item")
    ITEM = "item", _("agenda item")
    TEXT = "text", _("text of the minutes")
    NOTE = "note", _("working note")


WORDS = {
    Kind.DECISION: ("مصوبه", "تصمیم", "decision"),
    Kind.ACTION: ("پیگیری", "اقدام", "action"),
    Kind.ITEM: ("بند", "دستور", "item"),
    Kind.TEXT: ("متن", "text"),
    Kind.NOTE: ("یادداشت", "note"),
}
COLON = re.compile("[:：]")
MOST_WORDS = 4  # of a day: «چهارشنبه ۲۶ اردیبهشت ۱۴۰۳»
CONSENSUS = {search_key(word) for word in ("اجماع", "consensus")}
MAJORITY = {search_key(word) for word in ("اکثریت", "majority")}
UNTIL = re.compile(r"(?:^|\s)(?:تا|until|by)\s*$")


@dataclass(frozen=True)
class Captured:
    """What the line means. ``owner``: a value of the owners' list.

    Who spoke is an ``institution``, the holder of a ``seat``, or a ``person`` without one.
    """

    kind: Kind
    text: str
    institution: Institution | None = None
    seat: Seat | None = None
    person: str = ""
    owner: str = ""
    due_on: object = None
    by_consensus: bool = False
    by_majority: bool = False


def understand(line, *, owners, held_on, asked=Kind.AUTO):
    """What a line means, before anything is written. No query.

    ``owners`` as the board lists them; ``asked`` overrides the kind that the words suggest.
    """
    line = normalise(line)
    head, colon, text = split_head(line)
    word = kind_of(head) if colon else None
    kind = asked if asked != Kind.AUTO else word
    if kind in (None, Kind.REMARK):
        speaker = speaker_of(head, owners) if colon else {}
        if speaker or (kind and colon):
            return Captured(Kind.REMARK, text, **speaker or {"person": head})
        return Captured(kind or Kind.TEXT, line)
    if kind == Kind.ACTION and word == Kind.ACTION:
        rest, due_on = split_due(after_word(head), held_on)
        return Captured(kind, text, owner=find_owner(rest, owners), due_on=due_on)
    if kind == Kind.DECISION and word == Kind.DECISION:
        words = set(words_of(search_key(head)))
        return Captured(kind, text, by_consensus=bool(CONSENSUS & words), by_majority=bool(MAJORITY & words))
    return Captured(kind, text if word == kind else line)


def split_head(line):
    found = COLON.search(line)
    if found is None or found.start() > 80:
        return "", "", line
    return line[: found.start()].strip(), ":", line[found.end() :].strip()


def kind_of(head):
    """The kind whose word begins the head, if any."""
    first = search_key(head).split(" ")[0]
    return next((kind for kind, words in WORDS.items() if first in map(search_key, words)), None)


def after_word(head):
    return head.partition(" ")[2].strip()


def split_due(rest, held_on):
    """(what stands before the day, the day) of «نایل ۱۵ تیر» or «نایل تا ۱۴۰۳/۰۴/۱۵»: the next one from the meeting."""
    words = rest.split()
    for count in range(min(len(words), MOST_WORDS), 0, -1):
        try:
            due_on = parse_any_day(" ".join(words[-count:]))
        except ValueError:
            continue
        return UNTIL.sub("", " ".join(words[:-count])).strip(), due_on
    latin = to_latin(rest)
    for number, names in enumerate(zip(MONTHS_FA, MONTHS_EN, strict=True), 1):
        for name in names:
            found = re.search(rf"(\d{{1,2}})\s+{re.escape(name)}$", latin, re.IGNORECASE)
            if found:
                return UNTIL.sub("", rest[: found.start()]).strip(), next_day(held_on, number, int(found[1]))
    return rest, None


def next_day(held_on, month, day):
    held = to_jalali(held_on)
    year = held[0] if (month, day) >= tuple(held[1:3]) else held[0] + 1
    return day_or_none(year, month, day)


def day_or_none(year, month, day):
    try:
        if 1 <= month <= 12 and 1 <= day <= days_in_month(year, month):
            return to_gregorian(year, month, day)
    except ValueError:
        pass
    return None


def find_institution(head, owners):
    """The one institution that the head names: by its short name, else by a part of its name. None when in doubt."""
    institutions = {row.pk: row for _value, _seat, row in owners if row is not None}
    return only(institutions.values(), head, lambda row: [row.short_name, row.name, row.name_en, row.key])


def speaker_of(head, owners):
    """Who spoke, as a part of ``Captured``: an institution, else the holder of a seat; empty for neither."""
    institution = find_institution(head, owners)
    if institution is not None:
        return {"institution": institution}
    seat = find_seat(head, [seat for _value, seat, _row in owners if seat is not None])
    return {"seat": seat} if seat else {}


def find_seat(text, seats):
    """The one seat that a text names by its holder or its role; None when in doubt."""
    return only(seats, text, lambda row: [row.person, row.person_en, row.listed_name, str(row.get_role_display())])


def find_owner(text, owners):
    """The value of the one seat or institution that a text names; '' when in doubt."""
    institution = find_institution(text, owners)
    if institution is not None:
        return f"i{institution.pk}"
    seats = {value: seat for value, seat, _row in owners if seat is not None}
    seat = find_seat(text, seats.values())
    return next((value for value, row in seats.items() if row is seat), "")


def only(rows, text, names_of):
    """The one row with a name that is the text, else the one with a name that holds all its words."""
    wanted = search_key(text)
    if not wanted:
        return None
    keys = [(row, [search_key(name) for name in names_of(row) if name]) for row in rows]
    ways = (
        lambda name: name == wanted,
        lambda name: set(words_of(wanted)) <= set(words_of(name)),
        lambda name: len(wanted) > 2 and wanted in initials(name),
    )
    for matches in ways:
        found = [row for row, names in keys if any(map(matches, names))]
        if found:
            return found[0] if len(found) == 1 else None
    return None


def initials(name):
    """The first letters of a name's words: «صنعت، معدن و تجارت» is called «صمت»."""
    return "".join(word[0] for word in words_of(name) if word != "و")


def words_of(text):
    return re.findall(r"\w+", text)


def require_complete(captured):
    """What a kind needs before it can be written. Raises ValidationError that says what to add."""
    if not captured.text:
        raise ValidationError(_("Enter some text after the colon."))
    if captured.kind == Kind.REMARK and not (captured.institution or captured.seat or captured.person):
        raise ValidationError(_("Start with the institution’s name and a colon, for example “صمت: …”."))
    if captured.kind == Kind.ACTION and not captured.owner:
        raise ValidationError(
            _("Name one owner between the keyword and the colon, for example “پیگیری استانداری ۱۵ تیر: …”.")
        )


def in_words(captured, owners):
    """«دیدگاه، استانداری خوزستان»: what is shown under the line before anything is written."""
    parts = [str(captured.kind.label)]
    if captured.institution is not None:
        parts.append(str(captured.institution))
    if captured.seat is not None or captured.person:
        parts.append(str(captured.seat or captured.person))
    if captured.kind == Kind.NOTE:
        parts.append(str(_("never public")))
    if captured.by_consensus:
        parts.append(str(_("by consensus")))
    if captured.by_majority:
        parts.append(str(BY_MAJORITY))
    if captured.kind == Kind.ACTION:
        named = {value: seat.listed_name if seat else str(row) for value, seat, row in owners}
        parts.append(named.get(captured.owner) or str(_("owner not identified yet")))
        parts.append(format_day(captured.due_on) if captured.due_on else str(_("no deadline")))
    return str(_(", ")).join(parts)
