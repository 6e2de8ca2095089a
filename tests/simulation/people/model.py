"""What the simulation knows without asking the portal: who is who, who may read what, and who was told of what."""

import datetime as dt
import re
from collections.abc import Callable
from dataclasses import dataclass, field

from accounts.models import User
from members.models import Firm


@dataclass(eq=False, repr=False)
class Person:
    """``user`` is None until they have an account. ``addresses`` are today's, the email address first."""

    name: str
    addresses: list[str]
    user: User | None = None
    former_addresses: list[str] = field(default_factory=list)
    is_erased: bool = False
    is_closed: bool = False

    def __repr__(self):
        return self.name

    @property
    def address(self):
        return self.addresses[0]

    @property
    def can_sign_in(self):
        return self.user is not None and not (self.is_erased or self.is_closed)

    @property
    def data(self):
        return [self.name, *self.addresses, *self.former_addresses]


@dataclass(eq=False, repr=False)
class Member:
    """A firm. ``muted`` holds (person, topic); ``unsubscribed`` holds "notices" and "market"."""

    name: str
    row: Firm
    people: list[Person]
    state: str = "active"
    was_suspended: bool = False
    removed: list[Person] = field(default_factory=list)
    muted: set = field(default_factory=set)
    unsubscribed: set = field(default_factory=set)
    left_on: dt.date | None = None
    network_days: tuple[dt.date, dt.date | None] | None = None

    def __repr__(self):
        return self.name

    @property
    def code(self):
        return self.row.tracking_code

    @property
    def is_active(self):
        return self.state == "active"

    @property
    def staff(self):
        """Those of its people whose accounts are open."""
        return [person for person in self.people if person.can_sign_in]

    def recipients(self, topic):
        return [person for person in self.staff if (person, topic) not in self.muted] or self.staff

    def is_in_network(self, day):
        first, last = self.network_days or (dt.date.max, None)
        return first <= day <= (last or dt.date.max)


@dataclass(eq=False)
class Secret:
    """A private text. ``readers()`` may read it today; ``urls`` are where it has been seen, or belongs."""

    text: str
    readers: Callable[[], list[Person]]
    urls: list[str]
    author: Person | None = None
    firm: Member | None = None
    kind: str = ""
    day: dt.date | None = None
    former_readers: list[Person] = field(default_factory=list)


@dataclass(eq=False)
class Subject:
    """Something that people are told of: a gathering, joint purchase, request, course or job.

    ``told`` and ``owed`` hold (person, firm or None): who has heard of it, and who has yet to hear its latest ``news``.
    """

    kind: str
    title: str
    row: object
    ends: dt.datetime
    firm: Member | None = None
    is_for_network: bool = False
    state: str = "open"
    news: str = ""
    version: int = 0
    told: list = field(default_factory=list)
    owed: list = field(default_factory=list)
    answers: dict = field(default_factory=dict)

    def fresh(self):
        return type(self.row).objects.get(pk=self.row.pk)


@dataclass(eq=False)
class Bid:
    need: Subject
    firm: Member
    author: Person
    text: str = ""
    stands: bool = True
    partners: dict = field(default_factory=dict)  # firm -> whether it has confirmed


@dataclass(frozen=True)
class Link:
    """A link as it stood in a delivered message. ``target`` is where a short link leads."""

    url: str
    target: str
    purpose: str
    person: Person
    address: str
    firm: Member | None
    subject: Subject | None
    expires: dt.datetime | None = None
    key: str = ""


def mentions(text, word):
    """As a whole: one name or address may be part of another."""
    return word in text and re.search(rf"(?<![A-Za-z]){re.escape(word)}(?![a-z])", text) is not None
