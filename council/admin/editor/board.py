"""What the editor of one meeting shows: the shapes that ``reading`` fills and the template draws."""

from dataclasses import dataclass, field
from functools import cached_property

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from council.admin.editor.cells import Cell
from council.admin.editor.kinds import Choice
from council.domain.calling.proposals import review_of, subject_of
from council.domain.electorate import Quorum, RollCall
from council.models import ActionItem, AgendaItem, CouncilRule, Decision, Meeting, Seat
from council.registries import subjects
from council.templatetags.council import approved_items

State = ActionItem.State
ENDING = Choice([(State.DONE, State.DONE.label), (State.OPEN, gettext_lazy("ongoing")), State.choices[-1]])


@dataclass
class ActionLine:
    item: ActionItem
    text: Cell | None = None
    owner: Cell | None = None
    due: Cell | None = None

    @property
    def own_cells(self):
        return [cell for cell in (self.text, self.owner, self.due) if cell]

    @property
    def has_typed(self):
        return is_typed(self.own_cells)


@dataclass
class DecisionLine:
    decision: Decision
    kinds: list
    cells: dict = field(default_factory=dict)
    votes: list = field(default_factory=list)
    errors: list = field(default_factory=list)
    panels: list = field(default_factory=list)
    links: list = field(default_factory=list)  # (title, URL) of what it acted on, once adopted
    ties: list = field(default_factory=list)  # (words, address) of the pages that tie an object to it
    is_current: bool = False
    why: str = ""  # the reason that was typed and not used yet
    adoption_why: str = ""
    quorum: Quorum | None = None
    sent: dict | None = None  # what the latest invitation said of the meeting's proposals

    @cached_property
    def review(self):
        """Its linked items and what changed since the invitation; read only when a page shows them."""
        return review_of(self.decision, self.sent)

    @cached_property
    def subject(self):
        """The linked items of a proposal, or what a decision approved."""
        return self.review.linked.items if self.is_undecided else approved_items(self.decision)

    @property
    def published_texts(self):
        """What adopting it makes public."""
        return [self.decision, subject_of(self.decision)]

    @property
    def overviews(self):
        return self.review.linked.overviews if self.is_undecided else []

    @property
    def shows_text(self):
        """A drafted amendment is stated by its before-and-after table alone."""
        return not (any(item.changes for item in self.subject) and subjects.repeats_changes(self.decision))

    @property
    def can_take_back(self):
        """An adoption can be revoked; anything else can be proposed again unless its item has moved on."""
        decision = self.decision
        return not decision.is_revoked if decision.number else decision.agenda_item.continuation is None

    @property
    def is_undecided(self):
        return self.decision.state in (Decision.State.PROPOSED, Decision.State.DEFERRED)

    @property
    def auto_id(self):
        return f"dec-{self.decision.pk}"

    @property
    def wrong(self):
        return " ".join(self.errors)

    @property
    def mark(self):
        """The shape beside the state of what was not adopted."""
        return {Decision.State.REJECTED: "stop", Decision.State.PROPOSED: "wait"}.get(self.decision.state, "back")

    @property
    def counts(self):
        return [self.cells[name] for name in ("for", "against", "abstain")]

    @property
    def is_open(self):
        return bool(self.cells)

    @property
    def asks_the_chair(self):
        """Whether the rule lets the chair decide a tie; the page shows the box once there is one."""
        return bool(self.quorum and self.quorum.rule and self.quorum.rule.chair_casting_vote)

    @property
    def is_tie(self):
        return bool(self.cells["for"].shown) and self.cells["for"].shown == self.cells["against"].shown

    @property
    def own_cells(self):
        return [*self.cells.values(), *(cell for _elector, cell in self.votes)]

    @property
    def has_typed_votes(self):
        return is_typed([self.cells["mode"], self.cells["chair"], *self.counts, *(cell for _one, cell in self.votes)])

    @property
    def has_more(self):
        return self.asks_the_time or any(
            self.cells[name].shown or self.cells[name].is_held for name in ("at", "until", "supersedes")
        )

    @property
    def shows_wording(self):
        return is_typed([self.cells["text"], self.cells["text_en"]])

    @property
    def asks_the_time(self):
        """Whether the decision cannot be adopted without the time of its vote."""
        return bool(self.quorum and self.quorum.has_hours) and not self.cells["at"].value


@dataclass
class ItemLine:
    item: AgendaItem
    cells: dict
    remarks: list
    decisions: list
    actions: list
    comments: list
    new_decision: Cell | None = None
    new_action: ActionLine | None = None
    errors: list = field(default_factory=list)
    is_current: bool = False
    paper_source: object = None
    older_files: list = field(default_factory=list)

    @property
    def to_decide(self):
        return [one for one in self.decisions if one.decision.state == Decision.State.PROPOSED]

    @property
    def is_done(self):
        """Whether the item was marked as dealt with, or the meeting has settled every proposal in it."""
        if self.item.state != AgendaItem.State.OPEN:
            return self.item.state == AgendaItem.State.DONE
        standing = [one for one in self.decisions if not one.decision.is_revoked]
        is_settled = bool(standing) and not any(one.is_undecided for one in standing)
        return is_settled and self.item.meeting.state in Meeting.AFTER

    @property
    def is_waiting(self):
        return not (self.is_done or self.is_put_off)

    @property
    def speaks(self):
        """Whether the minutes have anything to say of it."""
        said = any(self.cells[name].value for name in ("text", "said", "interest", "why"))
        return bool(said or self.opinions or self.decisions or self.actions)

    @property
    def can_move(self):
        """Whether it needs another meeting: it was postponed or deferred, or its meeting ended without it."""
        item, undecided = self.item, [one.decision for one in self.decisions if one.is_undecided]
        if item.state == AgendaItem.State.POSTPONED or any(one.state == Decision.State.DEFERRED for one in undecided):
            return True
        is_untouched = item.state == AgendaItem.State.OPEN and not self.decisions
        return not item.meeting.is_open and (bool(undecided) or is_untouched)

    @property
    def can_remove(self):
        """An item with proposals or action items is withdrawn instead."""
        return not (self.decisions or self.actions or (self.item.confidential_until and self.item.files_kept))

    @property
    def is_put_off(self):
        """Whether the minutes say why the council did not deal with it."""
        return self.item.state in (AgendaItem.State.POSTPONED, AgendaItem.State.WITHDRAWN)

    @property
    def opinions(self):
        return sum(bool(cell.value) for _institution, cell in self.remarks)

    @property
    def own_cells(self):
        """All boxes of the item, those of its proposals and action items among them."""
        lines = [*self.decisions, *self.actions, self.new_action]
        own = [*self.cells.values(), *(cell for _institution, cell in self.remarks), self.new_decision]
        return [*own, *(cell for line in lines for cell in line.own_cells)]

    @property
    def is_shown(self):
        """Whether the item stands open: the one in work, and each that holds something unsaved or refused."""
        return (
            self.is_current
            or is_typed(self.own_cells)
            or any(one.errors or one.why or one.adoption_why for one in self.decisions)
        )

    @property
    def has_details(self):
        return is_typed(cell for name, cell in self.cells.items() if name not in ("text", "said", "why", "notes"))

    @property
    def has_new_comments(self):
        return any(not comment.is_read for comment in self.comments)

    @property
    def shows_remarks(self):
        is_opinion, said = self.item.kind == AgendaItem.Kind.OPINION, self.cells["said"]
        typed = is_typed([said, *(cell for _institution, cell in self.remarks)])
        return is_opinion or self.opinions or said.value or typed


def is_typed(cells):
    """Whether any box holds what is not saved."""
    return any(cell.typed is not None for cell in cells)


def name_in_minutes(line):
    """«نام (سمت)», with who sat in and from when."""
    text = str(line.seat)
    if line.presence.value == "alternate":
        text += _(", represented by %(alternate)s") % {"alternate": line.alternate.value}
    if line.arrived.value:
        text += _(", from %(time)s") % {"time": line.arrived.value}
    if line.left.value:
        text += _(", until %(time)s") % {"time": line.left.value}
    if line.online.value:
        text += _(", online")
    return text


@dataclass
class Board:
    """One meeting on one screen. ``cells`` are all its boxes, in the order of the page."""

    meeting: Meeting
    rule: CouncilRule | None
    draft: dict | None  # the fields of this person's draft, when they hold something that is not saved
    seats: list
    missing: int
    guests: Cell
    online: Cell  # guests who took part online
    items: list
    earlier: list
    owners: list
    quorum: Quorum
    roll_call: RollCall
    new_item: dict
    cells: list
    closing: dict = field(default_factory=dict)  # who presided, the end, the next meeting
    vacant: list = field(default_factory=list)  # seats that had ended without a successor
    leftovers: list = field(default_factory=list)  # typed into boxes that are gone
    refusals: list = field(default_factory=list)
    loose: dict = field(default_factory=dict)  # typed beside a button that was not pressed
    is_pending: bool = False  # an earlier draft waits to be put back
    written: list = field(default_factory=list)  # the rows that the last save wrote
    outcome: object = None  # what the last act has to report, such as the messages that it queued
    carried: int | None = None  # how many items were just taken over
    added_to: int | None = None  # the item in which the quick line wrote

    def __iter__(self):
        """Everything at which an error may stand, as the template pack goes through a form."""
        yield from self.cells
        yield from self.refused_decisions

    @property
    def is_saved(self):
        return not (self.leftovers or self.refusals or any(cell.is_held for cell in self.cells))

    @property
    def refused_decisions(self):
        return [line for item in self.items for line in item.decisions if line.errors]

    @property
    def is_troubled(self):
        return bool(self.refused_decisions) or not self.is_saved

    def fill_loose(self, fields):
        """Put what belongs to buttons back beside them: the quick line, the reasons, what ends with this meeting."""
        self.loose = fields
        for row in self.earlier:
            name = f"carry-{row.pk}"
            row.ending = Cell(name, row, "state", ENDING, row.state, fields.get(name))
        for item in self.items:
            for line in item.decisions:
                line.why = fields.get(f"dec-{line.decision.pk}-why", "")
                line.adoption_why = fields.get(f"dec-{line.decision.pk}-adoption-why", "")

    @property
    def lacks_presider(self):
        """Whether somebody else than the chair presided, and nobody said who."""
        was_held = self.meeting.state == Meeting.State.HELD and not self.meeting.source_id and self.quorum.present
        chairs = [line for line in self.seats if line.seat.role == Seat.Role.CHAIR and line.presence.value == "present"]
        return bool(was_held) and not chairs and not self.closing["presider"].value

    @property
    def to_decide(self):
        return sum(len(line.to_decide) for line in self.items)

    @property
    def finished(self):
        return len(self.items) - self.waiting

    @property
    def waiting(self):
        return sum(line.is_waiting for line in self.items)

    @property
    def unrecorded(self):
        return sum(line.presence.shown in Choice.UNSAID for line in self.seats)

    @property
    def unannounced(self):
        """Whether “Mark the rest present” has anyone to mark: an announced alternate is confirmed one by one."""
        return any(line.presence.shown in Choice.UNSAID and line.answer != "alternate" for line in self.seats)

    @property
    def head_counts(self):
        """(label, count) of those who are away, and of guests."""
        said = [line.presence.value for line in self.seats]
        guests = len(self.guests.value.splitlines()) + len(self.online_guests)
        counts = [(_("Excused"), said.count("apology")), (_("Absent"), said.count("absent")), (_("Guests"), guests)]
        return [(label, count) for label, count in counts if count]

    @property
    def quick(self):
        return self.loose.get("c-text", "")

    @property
    def why(self):
        return self.loose.get("why", "")

    @property
    def asked(self):
        return self.loose.get("c-kind", "auto")

    @property
    def presence_groups(self):
        """Who was there, who excused themselves, who was away, who came as a guest: (words, names) for the minutes."""
        lines = [(line.presence.value, name_in_minutes(line)) for line in self.seats]
        groups = [
            (_("Present"), [name for value, name in lines if value in ("present", "alternate")]),
            (_("Excused"), [name for value, name in lines if value == "apology"]),
            (_("Absent"), [name for value, name in lines if value == "absent"]),
            (_("Guests"), [*self.guests.value.splitlines(), *self.online_guests]),
        ]
        return [(words, _("; ").join(names)) for words, names in groups if names]

    @property
    def written_items(self):
        """The items in which the last save wrote; None when it wrote elsewhere too, which other items may show."""
        item_of = {id(cell.row): line.item.pk for line in self.items for cell in line.own_cells}
        found = {item_of.get(id(row)) for row in self.written}
        return None if None in found else found

    @property
    def online_guests(self):
        return [line + _(", online") for line in self.online.value.splitlines()]

    def item(self, key):
        return next((line for line in self.items if line.item.pk == key), None)

    def decision(self, key):
        lines = [line for item in self.items for line in item.decisions]
        return next((line for line in lines if line.decision.pk == key), None)
