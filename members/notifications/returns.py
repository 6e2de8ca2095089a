"""Reminders of the yearly return: twice before the last day, once after it. Who still has not filed is rung up."""

import datetime as dt
from collections import Counter
from dataclasses import dataclass, field

from django.core.cache import cache
from django.db.models import Exists, OuterRef, Q
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from council.domain.addresses import absolute
from council.models import Cluster
from members.domain.recipients import Topic, audience_of
from members.models import Firm, FirmReturn, ReturnRound
from members.notifications import message_kinds as kinds
from persian.digits import localised
from persian.jalali import format_day, today
from post.audience import announce
from post.models import Message
from post.services import letter, send_letter
from post.tasks.failed_jobs import do_each

AHEAD = ((3, "ahead-3"), (14, "ahead-14"))  # days before the last one
LATE = "late-0"  # from the day after it
MOST = 3  # letters to one person about one return, also when its last day is moved
RUNG_AFTER = dt.timedelta(days=14)  # what the letters did not bring by then, a call may
REST = 60 * 60  # seconds: once nobody is left to write to, firms and people are not read again for so long


@dataclass
class LateFirm:
    """A firm that has not filed, and the reminders that were written to it, newest first."""

    firm: Firm
    is_reachable: bool
    reminded: list = field(default_factory=list)


def remind():
    """What the clock does: one letter to each person of each firm that owes its return. Safe to run again.

    Each occasion has one key, with the last day in it. Two queries for an open round in which all were written to;
    whoever joins meanwhile is found within the hour.
    """
    day = today()
    for return_round in ReturnRound.objects.open().select_related("year"):
        occasion = occasion_of(return_round, day)
        done = f"members/{key_of(return_round, occasion)}"
        if occasion and not cache.get(done) and not remind_of(return_round, occasion):
            cache.set(done, 1, REST)


def occasion_of(return_round, day):
    """``ahead-14`` two weeks before the last day, ``ahead-3``, ``late-0`` from the day after it.

    '' when it is too early. A clock that stood still sends the newest one that is due, not all that it missed.
    """
    left = (return_round.due_on - day).days
    if left < 0:
        return LATE
    return next((name for days, name in AHEAD if left <= days), "")


def prefix_of(return_round):
    return f"return/{return_round.pk}/"


def key_of(return_round, occasion):
    return f"{prefix_of(return_round)}{return_round.due_on.isoformat()}/{occasion}/"


def is_rung(return_round):
    """Whether letters have done what they can: whoever has not filed is called."""
    return return_round.is_open and return_round.due_on + RUNG_AFTER < today()


def remind_of(return_round, occasion):
    """Write to those who were not written to on this occasion, nor ``MOST`` times of this return before.

    The letters of one firm stand or fall together. Gives how many firms were to be written to.
    """
    prefix = key_of(return_round, occasion)
    written = set(Message.objects.filter(key__startswith=prefix_of(return_round)).values_list("key", flat=True))
    times, missing = Counter(key.split("/", 4)[4] for key in written), {}
    for firm, reader in audience_of(unanswered(return_round), Topic.SURVEY):
        own = f"{firm.pk}/{reader.key}"
        if times[own] < MOST and prefix + own not in written:
            missing.setdefault(firm, []).append((prefix + own, reader))

    def write_to(firm):
        for key, reader in missing[firm]:
            write(firm, return_round, reader, key)

    do_each("yearly returns", missing, write_to)
    return len(missing)


def unanswered(return_round):
    """The firms that are asked and have not filed."""
    filed = FirmReturn.objects.filter(year=return_round.year_id, firm=OuterRef("pk"))
    return Firm.objects.members_in(return_round.year).filter(~Exists(filed))


def late_firms(return_round):
    """``unanswered()`` with the people whom staff can phone. Three queries once it is read."""
    return unanswered(return_round).with_people()


def write(firm, return_round, reader, key):
    """A mail, or a short message where only a mobile number is known."""
    with translation.override(reader.language):
        context = {
            "firm": firm,
            "year": localised(return_round.year.year),
            "day": format_day(return_round.due_on),
            "is_late": return_round.due_on < today(),
            "link": absolute("members:firm_return", firm.tracking_code, return_round.year.year),
            "register_url": "" if reader.user else absolute("members:register_start"),
            "office_phone": "" if reader.user else Cluster.objects.values_list("office_phone", flat=True).first(),
        }
        subject = _("Annual survey for %(firm)s") % {"firm": firm.name[:120]}
        send_letter(
            reader,
            "members/email/return",
            context,
            subject=subject,
            key=key,
            kind=kinds.SURVEY_REMINDER,
            about=return_round,
            facts={"firm": firm.pk},
        )


def tell_of_change(return_round, *, version):
    """Tell those who were reminded and have not filed that the last day has moved, or that the survey closed early."""
    audience = audience_of(unanswered(return_round), Topic.SURVEY)
    by_address = {(firm.pk, address): (firm, one) for firm, one in audience for address in one.addresses}
    if return_round.is_open:
        kind, words = kinds.SURVEY_REMINDER, gettext_lazy("The annual survey for %(firm)s is now due on %(day)s")
    else:
        kind, words = (
            kinds.SURVEY_CLOSED,
            gettext_lazy("The annual survey closed early; %(firm)s does not need to respond"),
        )

    def make(person, key):
        firm, reader = by_address.get((person.facts.get("firm"), person.address), (None, None))
        if firm is None or not person.was_told:
            return None
        link = absolute("members:firm_return", firm.tracking_code, return_round.year.year)
        return letter(
            person.address,
            "members/email/survey_change",
            {"person": reader.name, "link": link if return_round.is_open else ""},
            subject=words % {"firm": firm, "day": format_day(return_round.due_on)},
            key=key,
            kind=kind,
            about=return_round,
            facts={"firm": firm.pk},
            owner=reader.user,
        )

    return announce(return_round, [kinds.SURVEY_REMINDER, kinds.SURVEY_CLOSED], version=version, make=make, per="firm")


def late_list(return_round, firms):
    """For the staff's page: these of the late firms, and when they were reminded. Two queries."""
    audience = audience_of(firms, Topic.SURVEY)
    late = {firm.pk: LateFirm(firm, bool(audience.of(firm))) for firm in firms}
    about_them = Q(*(Q(key__contains=f"/{pk}/") for pk in late), _connector=Q.OR)
    messages = Message.objects.filter(about_them, key__startswith=prefix_of(return_round)).order_by("-pk")
    for message in messages.only("key", "created_at", "state", "to", "channel"):
        firm = late.get(int(message.key.split("/")[4]))
        if firm:
            firm.reminded.append(message)
    return list(late.values())
