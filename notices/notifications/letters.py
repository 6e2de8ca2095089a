"""Messages about notices. They have the lowest priority, so that bulk sending delays nothing else."""

from collections.abc import Collection, Iterable
from itertools import starmap
from typing import Any

from django.conf import settings
from django.db.models import Q
from django.utils import translation
from django.utils.formats import time_format
from django.utils.translation import gettext as _

from council.domain.addresses import absolute
from council.models import Cluster
from handover.models import NetworkOfficer
from members.domain.recipients import Audience, Recipient, Topic, audience_of, recipient_for, recipients_of
from members.models import Firm
from notices.domain.entries import calendar_file
from notices.domain.links import read_token, stop_token
from notices.domain.states import takes_answers
from notices.models import Notice
from notices.notifications import message_kinds
from persian.digits import localised
from persian.jalali import format_day, today
from persian.numbers import rial
from post.audience import messages_about
from post.models import Message, MessageQuerySet
from post.outcome import Outcome, queue
from post.services import Attachment, letter, written

NEW = "new"
CHANGED = "changed"
CANCELLED = "cancelled"
TOMORROW = "tomorrow"
CLOSED = "closed"  # this and the next four are for joint purchases
BOUGHT = "bought"
PAUSED = "paused"
RESUMED = "resumed"
REOPENED = "reopened"
KINDS = {
    NEW: message_kinds.INVITATION,
    CHANGED: message_kinds.CHANGE,
    CANCELLED: message_kinds.CANCELLATION,
    TOMORROW: message_kinds.REMINDER,
    CLOSED: message_kinds.ANSWERS_CLOSED,
    BOUGHT: message_kinds.PURCHASE,
    REOPENED: message_kinds.PURCHASE,
    PAUSED: message_kinds.PAUSE,
    RESUMED: message_kinds.CHANGE,
}
DESCRIBING = (NEW, CHANGED, TOMORROW, PAUSED)  # messages that a correction or a cancellation makes obsolete
MOVING = {"held_on", "starts_at", "ends_at", "place"}


def describing_messages(notice: Notice) -> MessageQuerySet:
    """Invitations, changes and reminders, including those of earlier releases."""
    legacy = Q(key__startswith=f"notice-{NEW}/{notice.pk}/") | Q(key__startswith=f"notice-{TOMORROW}/{notice.pk}/")
    return messages_about(notice, [KINDS[kind] for kind in DESCRIBING], legacy)


def people_told(notice: Notice) -> dict[int, set[int | None]]:
    """For each firm that may know of the notice, the accounts written to. A message in transit counts. One query."""
    told: dict[int, set[int | None]] = {}
    for message in describing_messages(notice).only("key", "facts", "owner", "state", "is_in_transit"):
        if message.has_left:
            for firm in firms_of(message.key, message.facts):
                told.setdefault(firm, set()).add(message.owner_id)
    return told


def firms_of(key: str, facts: dict[str, Any] | None) -> list[int]:
    """The firm that a message was written for, then the recipient's other firms that it stands for."""
    return [int(key.split("/")[2]), *(facts or {}).get("other_firms", [])]


def audience_for(
    kind: str, notice: Notice, firms: Collection[Firm], told: dict[int, set[int | None]] | None = None
) -> Audience:
    """The firms' chosen recipients, whoever answered for them, and whoever was ``told`` before."""
    acted = {firm.pk: set((told or {}).get(firm.pk, ())) for firm in firms}
    if kind != NEW:
        for firm, user in notice.replies.filter(firm__in=list(acted)).values_list("firm", "by"):
            acted[firm].add(user)
    return audience_of(firms, Topic.EVENTS, acted=acted, members_only=kind != CANCELLED)


def tell_audience(kind: str, notice: Notice, audience: Audience) -> Outcome:
    """One message to each recipient who has not had it yet."""
    keys = {key_for(kind, notice, firm, person): (firm, person) for firm, person in audience}
    known = written(keys) if keys else set()
    missing = [pair for key, pair in keys.items() if key not in known]
    made = []
    if missing:
        writer = Writer(kind, notice)
        takes_replies = notice.held_on or notice.unit
        made = list(starmap(writer.letter_to, missing)) if takes_replies else once_per_address(writer, missing)
    return queue(made, unreachable=audience.unreachable) + Outcome(repeated=len(known))


def once_per_address(writer: Writer, pairs: list[tuple[Firm, Recipient]]) -> list[Message]:
    """A plain announcement asks for no firm's reply, so somebody who represents two firms needs only one.

    Returns the new messages. Each message, also one of an earlier batch, records the other firms that it stands for.
    """
    same_version = describing_messages(writer.notice).filter(facts__version=writer.notice.row_version)
    queued = list(same_version.filter(to__in=[person.address for _firm, person in pairs]).only("key", "to", "facts"))
    by_address = {message.to: message for message in queued}
    for firm, person in pairs:
        message = by_address.get(person.address)
        if message is None:
            by_address[person.address] = writer.letter_to(firm, person)
        elif firm.pk not in firms_of(message.key, message.facts):
            message.facts.setdefault("other_firms", []).append(firm.pk)
    Message.objects.bulk_update(queued, ["facts"])
    return [message for message in by_address.values() if message.pk is None]


def tell_firms(kind: str, notice: Notice, firms: Iterable[Firm]) -> Outcome:
    return tell_audience(kind, notice, audience_for(kind, notice, list(firms)))


def tell_asker(notice: Notice) -> int:
    """The last day of a joint purchase is over: tell the firm that asked, or the network's officers, once."""
    made = []
    for person in askers_of(notice):
        with translation.override(person.language):
            words = Writer(CLOSED, notice)
            context = words.common_words() | {"url": absolute("notices:buying", notice.pk)}
            made.append(
                letter(
                    person,
                    "notices/email/notice",
                    context,
                    subject=words.subject(),
                    key=f"{key_of(CLOSED, notice, 0)}/{person.key}/{notice.last_day}",
                    kind=KINDS[CLOSED],
                    about=notice,
                )
            )
    return queue(made).queued


def askers_of(notice: Notice) -> list[Recipient]:
    """For a network: the officer who asked, or all its officers once that person is no longer one."""
    if notice.from_firm:
        return recipients_of(notice.from_firm, Topic.EVENTS, acted=[notice.by_id])
    officers = NetworkOfficer.objects.in_force(today()).filter(network=notice.from_network_id, user__is_active=True)
    users: list[Any] = [row.user for row in officers.select_related("user")]
    people = map(recipient_for, [user for user in users if user.pk == notice.by_id] or users)
    return [person for person in people if person.address]


def key_of(kind: str, notice: Notice, firm: int) -> str:
    """How the keys of a firm's messages begin; in earlier releases, the whole key."""
    return f"notice-{kind}/{notice.pk}/{firm}"


def key_for(kind: str, notice: Notice, firm: Firm, person: Recipient) -> str:
    """A reminder is sent once for each day of the gathering, everything else once for each version of the notice."""
    return f"{key_of(kind, notice, firm.pk)}/{person.key}/{notice.held_on if kind == TOMORROW else notice.row_version}"


class Writer:
    """Builds a notice's messages of one kind, caching their shared content per language."""

    def __init__(self, kind: str, notice: Notice) -> None:
        self.kind = kind
        self.notice = notice
        self.cluster = Cluster.objects.first()
        self.words: dict[str, dict[str, object]] = {}
        self.calendars: dict[str, Attachment | None] = {}

    def letter_to(self, firm: Firm, reader: Recipient) -> Message:
        with translation.override(reader.language):
            language = translation.get_language() or settings.LANGUAGE_CODE
            if language not in self.words:
                self.words[language] = self.common_words()
                self.calendars[language] = calendar_file(self.notice) if self.notice.held_on else None
            stop_url = absolute("notices:stop", stop_token(firm, self.notice, reader.user))
            url = absolute("notices:read", read_token(self.notice, firm, reader))
            made = letter(
                reader,
                "notices/email/notice",
                self.words[language] | {"firm": firm, "url": url, "stop_url": stop_url},
                subject=self.subject(),
                key=key_for(self.kind, self.notice, firm, reader),
                attachment=self.calendars[language] if "@" in reader.address else None,
                stop_url=stop_url,
                at_once=self.is_urgent(),
                kind=KINDS[self.kind],
                about=self.notice,
                facts={"firm": firm.pk, "version": self.notice.row_version},
            )
        made.is_bulk = not self.is_urgent()
        return made

    def is_urgent(self) -> bool:
        """A change or cancellation of a gathering of today or tomorrow cannot wait for the morning."""
        day = self.notice.held_on
        return self.kind in (CHANGED, CANCELLED, RESUMED) and day is not None and (day - today()).days <= 1

    def subject(self) -> str:
        is_moved = MOVING & set(self.notice.corrected.split())
        subjects = {
            NEW: _("Who else needs this? %(notice)s") if self.notice.unit else "%(notice)s",
            CHANGED: _("New time or place: %(notice)s") if is_moved else _("Corrected: %(notice)s"),
            CANCELLED: _("Cancelled: %(notice)s"),
            TOMORROW: _("Tomorrow: %(notice)s"),
            CLOSED: _("See who is buying with you: %(notice)s"),
            BOUGHT: _("Joint purchase completed: %(notice)s"),
            REOPENED: _("Outcome withdrawn: %(notice)s"),
            PAUSED: _("On hold: %(notice)s"),
            RESUMED: _("Going ahead again: %(notice)s"),
        }
        return subjects[self.kind] % {"notice": self.notice}

    def common_words(self) -> dict[str, object]:
        return {
            "kind": self.kind,
            "asks_amount": self.kind in (NEW, CHANGED, RESUMED) and self.notice.unit and takes_answers(self.notice),
            "notice": self.notice,
            "text": self.notice.shown_text,
            "corrected": corrected_labels(self.notice),
            "sender": self.notice.sender,
            "day": format_day(self.notice.held_on) if self.notice.held_on else "",
            "hour": localised(time_format(self.notice.starts_at, "H:i")) if self.notice.starts_at else "",
            "last_day": format_day(self.notice.last_day) if self.notice.last_day else "",
            "price": rial(self.notice.price) if self.notice.price else "",
            "cluster": self.cluster,
        }


def corrected_labels(notice: Notice) -> str:
    """What the last correction changed, in words."""
    hours = _("time")
    names = [name.removesuffix("_en") for name in notice.corrected.split()]
    fields: Any = Notice._meta
    labels = [hours if name.endswith("_at") else str(fields.get_field(name).verbose_name) for name in names]
    return _(", ").join(dict.fromkeys(labels))
