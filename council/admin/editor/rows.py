"""What stands behind the boxes: each row takes typed values one by one and is saved whole, under the meeting's lock."""

import re

from django.core.exceptions import ValidationError
from django.db.models import Q
from django.utils.translation import gettext as _

from council.admin.editor.capture import find_seat, split_head
from council.models import Attendance, Decision, Institution, Interest, Remark, Vote
from council.services.followups import add_action_item
from persian.digits import to_latin

Status = Attendance.Status
ALTERNATE = "alternate"
BETWEEN_NAMES = re.compile(r"[,،;؛](?![^()]*\))")  # not within the brackets after a namesake
DASHES = ("-", "–", "—")  # typed for a remark without text


def with_line(text, line):
    return text if line in DASHES else f"{text}\n{line}".strip()


class Row:
    """A model's row as it is: columns are attributes.

    ``stands_for``: the box at which a refusal of a field without a box is shown. ``is_whole``: written with all its
    boxes or not at all.
    """

    stands_for, is_whole = {}, False

    def __init__(self, instance):
        self.instance = instance

    def write(self, column, value):
        setattr(self.instance, column, value)

    def save(self, by):
        self.instance.full_clean()
        self.instance.save()


class SeatRow(Row):
    """Whether a seat was taken, by whom, from when to when. The row is made when the first of these is known.

    The alternate whom a member announced stands in the box, to be confirmed by choosing «alternate».
    """

    def __init__(self, meeting, seat, instance):
        super().__init__(instance or Attendance(meeting=meeting, seat=seat, status=Status.UNRECORDED))
        self.announced = ""
        if self.instance.status == Status.UNRECORDED and not self.instance.by_alternate:
            self.announced = self.instance.by_alternate = getattr(seat, "announced", "") or ""

    @property
    def presence(self):
        here = self.instance.status == Status.PRESENT
        return ALTERNATE if here and self.instance.by_alternate else self.instance.status

    def write(self, column, value):
        if column == "presence":
            self.instance.status = Status.PRESENT if value == ALTERNATE else value
            self.wants_alternate = value == ALTERNATE
            if value != ALTERNATE:
                self.instance.by_alternate = ""
        elif column == "is_online":
            self.instance.is_online = bool(value)
        else:
            super().write(column, value)

    wants_alternate = False

    def save(self, by):
        if self.instance.status == Status.UNRECORDED and self.instance.by_alternate == self.announced:
            self.instance.by_alternate = ""  # not confirmed yet
        self.instance.is_online = self.instance.is_online and self.instance.status == Status.PRESENT
        if self.wants_alternate and not self.instance.by_alternate:
            raise ValidationError({"by_alternate": _("Enter the name of this member’s alternate.")})
        if self.instance.by_alternate and self.instance.status != Status.PRESENT:
            raise ValidationError(
                {"by_alternate": _("An alternate is attending. Choose “alternate”, or clear the name.")}
            )
        super().save(by)


class GuestsRow(Row):
    """Who came without a seat, or took part online: one line each, the name and where from."""

    def __init__(self, meeting, guests, *, is_online=False):
        self.meeting, self.is_online = meeting, is_online
        self.guests = [guest for guest in guests if guest.is_online == is_online]
        self.known = {self.line_of(guest): guest for guest in guests}
        self.lines = None

    @property
    def text(self):
        return "\n".join(map(self.line_of, self.guests))

    def write(self, column, value):
        self.lines = [line for line in value.split("\n") if line.strip()]

    def save(self, by):
        """Lines that stayed keep their row, and one that moved to the other box the institution that its row named."""
        kept = {self.line_of(guest): guest for guest in self.guests}
        for line, guest in kept.items():
            if line not in self.lines:
                guest.delete()
        for line in self.lines:
            if line not in kept:
                person, _comma, described = line.replace("،", ",").partition(",")
                guest = Attendance(meeting=self.meeting, person=person.strip(), described_as=described.strip())
                guest.is_online = self.is_online
                guest.institution = self.known[line].institution if line in self.known else None
                guest.full_clean()
                guest.save()

    def line_of(self, guest):
        return _(", ").join(part for part in (guest.person, guest.described_as) if part)


class MeetingRow(Row):
    """Who presided, when the meeting ended, when and where the next one is."""

    COLUMNS = ("presider", "ended_at", "next_on", "next_place")

    def __init__(self, meeting, seats):
        super().__init__(meeting)
        self.seats = {str(seat.pk): seat for seat in seats}

    def write(self, column, value):
        if column == "presider":
            value = self.seats.get(value, self.instance.presider if value else None)
        super().write(column, value)

    def save(self, by):
        self.instance.full_clean()
        self.instance.save(update_fields=self.COLUMNS)


class StatementsRow(Row):
    """What people said for themselves, a line each: the name, a colon, the words."""

    def __init__(self, item, there, spoken):
        self.item, self.there, self.spoken = item, there, spoken
        self.lines = []

    @property
    def text(self):
        return "\n".join(map(self.line_of, self.spoken))

    def line_of(self, remark):
        return f"{remark.speaker}: {remark.text}"

    def write(self, column, value):
        self.lines = [line for line in value.split("\n") if line.strip()]
        if not all(colon and text for _who, colon, text in map(split_head, self.lines)):
            raise ValidationError(_("Enter each line as “name: what was said”."))

    def save(self, by):
        """Lines that stayed keep their row."""
        kept = {self.line_of(remark): remark for remark in self.spoken}
        for line, remark in kept.items():
            if line not in self.lines:
                remark.delete()
        for line in self.lines:
            if line not in kept:
                who, _colon, text = split_head(line)
                if self.add_for_institution(who, text):
                    continue
                seat = find_seat(who, [row.seat for row in self.there])
                remark = Remark(agenda_item=self.item, seat=seat, person="" if seat else who, text=text)
                remark.full_clean()
                remark.save()

    def add_for_institution(self, name, text):
        """A line under the name of an institution without a seat becomes its remark, which has a box of its own."""
        institution = Institution.objects.filter(Q(name=name) | Q(name_en__iexact=name)).first() if name else None
        if institution is None or institution.pk in {row.seat.institution_id for row in self.there}:
            return False
        speaker = {"agenda_item": self.item, "institution": institution}
        remark = Remark.objects.filter(**speaker).last() or Remark(**speaker)
        if text not in remark.text.split("\n"):
            remark.text = with_line(remark.text, text)
            remark.save()
        return True


class InterestRow(Row):
    """Who declared an interest in an item and does not vote on it: names with commas between them."""

    def __init__(self, item, there, declared):
        self.item, self.there, self.declared = item, there, declared
        self.named = []

    @property
    def text(self):
        return _(", ").join(row.seat.listed_name for row in self.declared)

    def write(self, column, value):
        self.named = []
        for name in filter(None, (part.strip() for part in BETWEEN_NAMES.split(value))):
            seat = find_seat(name, [row.seat for row in self.there])
            if seat is None:
                raise ValidationError(
                    _("“%(name)s” does not match exactly one member. Enter the full name.") % {"name": name}
                )
            self.named.append(next(row for row in self.there if row.seat == seat))

    def save(self, by):
        for row in self.named:
            if row.pk is None or row.status != Status.PRESENT:
                text = _("%(person)s is not recorded as present. Only members who are present can declare an interest.")
                raise ValidationError({"text": text % {"person": row.seat.listed_name}})
        Interest.objects.filter(agenda_item=self.item).exclude(attendance__in=self.named).delete()
        for row in self.named:
            Interest.objects.get_or_create(agenda_item=self.item, attendance=row)


class RemarkRow(Row):
    """What an institution said on an item; emptied, it is taken away. A dash alone means that it spoke."""

    def __init__(self, item, institution, instance):
        self.is_new = instance is None
        super().__init__(instance or Remark(agenda_item=item, institution=institution))

    @property
    def text(self):
        return "" if self.is_new else self.instance.text or "-"

    def save(self, by):
        if self.instance.text:
            if self.instance.text in DASHES:
                self.instance.text = ""
            super().save(by)
        elif not self.is_new:
            self.instance.delete()


class DecisionRow(Row):
    """A proposal: its words, how the council voted, and what it supersedes."""

    def __init__(self, instance, votes):
        super().__init__(instance)
        self.votes = {vote.seat_id: vote for vote in votes}
        self.named = {}

    stands_for = {"by_consensus": "mode", "by_majority": "mode", "supersedes": "superseded"}
    CONSENSUS, MAJORITY, COUNTED, NAMED = "c", "m", "v", "n"

    @property
    def mode(self):
        if self.votes:
            return self.NAMED
        if self.instance.by_majority:
            return self.MAJORITY
        return self.CONSENSUS if self.instance.by_consensus else self.COUNTED

    @property
    def superseded(self):
        return self.instance.supersedes.number if self.instance.supersedes_id else ""

    def write(self, column, value):
        if column.startswith("vote-"):
            self.named[int(column.removeprefix("vote-"))] = value
        elif column == "mode":
            self.instance.by_consensus = value == self.CONSENSUS
            self.instance.by_majority = value == self.MAJORITY
            if value != self.COUNTED:
                self.instance.votes_for = self.instance.votes_against = self.instance.votes_abstain = None
                self.instance.chair_vote = None
            if value != self.NAMED:
                self.drops_names = True
        elif column == "chair_vote":
            self.instance.chair_vote = value or None
        elif column == "superseded":
            self.instance.supersedes = self.find(value)
        else:
            super().write(column, value)

    drops_names = False

    def find(self, number):
        """The adopted decision with this number, however it was typed."""
        if not number:
            return None
        found = Decision.objects.adopted().filter(number=to_latin(number).replace(" ", "")).first()
        if found is None:
            raise ValidationError(_("There is no adopted decision with this number. Use the format 1403/01-02."))
        return found

    def save(self, by):
        super().save(by)
        if self.drops_names:
            self.instance.votes.all().delete()
            return
        for seat, choice in self.named.items():
            if choice:
                Vote.objects.update_or_create(decision=self.instance, seat_id=seat, defaults={"choice": choice})
            else:
                Vote.objects.filter(decision=self.instance, seat=seat).delete()


class ActionRow(Row):
    """What somebody is to do; without words it is taken away as long as it is open."""

    def __init__(self, instance, owners):
        super().__init__(instance)
        self.owners = owners

    @property
    def owner(self):
        if self.instance.seat_id:
            return f"s{self.instance.seat_id}"
        return f"i{self.instance.institution_id}" if self.instance.institution_id else ""

    def write(self, column, value):
        if column == "owner":
            self.instance.seat, self.instance.institution = self.owners[value]
        else:
            super().write(column, value)

    def save(self, by):
        if self.instance.text:
            super().save(by)
        elif self.instance.pk:
            self.instance.delete()


class NewActionRow(ActionRow):
    """The empty line under each item."""

    is_whole = True

    def save(self, by):
        row = self.instance
        if not row.text:
            raise ValidationError({"text": _("Describe the action required.")})
        if not (row.seat_id or row.institution_id):
            raise ValidationError({"owner": _("Choose an owner for the action item.")})
        self.instance = add_action_item(
            meeting=row.meeting,
            text=row.text,
            by=by,
            agenda_item=row.agenda_item,
            seat=row.seat,
            institution=row.institution,
            due_on=row.due_on,
        )


class NewRow(Row):
    """The empty box for one more item or proposal; nothing typed, nothing made."""

    is_whole = True
