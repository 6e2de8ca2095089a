"""The links of a notice: reading and answering it for a firm without signing in, and unsubscribing."""

import datetime as dt
from typing import Any

from django.utils.translation import gettext_lazy as _

from accounts.domain.links import Claim, PersonalLink, PlainLink, read_legacy
from accounts.models import User
from members.domain.recipients import Recipient, Topic, link_holders, recipients_of
from members.models import Firm
from notices.domain.audience import eligible_firms
from notices.models import Notice
from persian.jalali import today
from post.models import Message

LIFETIME = dt.timedelta(days=180)  # after the gathering or the last day, if there is one


def find_notice(key: str) -> tuple[Notice, Firm] | None:
    notice_id, firm_id = key.split("-")
    notice = Notice.objects.select_related("institution", "from_network", "from_firm").filter(pk=notice_id).first()
    firm = Firm.objects.surviving(pk=firm_id)
    return (notice, firm) if notice and firm else None


def readers_of(subject: tuple[Notice, Firm]) -> list[Recipient]:
    notice, firm = subject
    return link_holders(firm) if eligible_firms(notice).filter(pk=firm.pk).exists() else []


def legacy_claim(token: str) -> Claim | None:
    """Release 0.2.0 named only the firm."""
    key = read_legacy(token, "notices.read")
    return Claim(key) if key else None


READ = PersonalLink(
    purpose="notice",
    lifetime=LIFETIME,
    find=find_notice,
    holders=readers_of,
    legacy=legacy_claim,
    refusal=_("You no longer represent this firm, or this notice no longer applies to it."),
)
STOP = PlainLink("notices.stop")


def read_token(notice: Notice, firm: Firm, person: Any = None) -> str:
    """For a ``Recipient`` or a user; by default for the firm's first recipient."""
    person = person or recipients_of(firm, Topic.MEMBERSHIP)[0]
    user, address = (person.user, person.address) if isinstance(person, Recipient) else (person, "")
    last = max(filter(None, (notice.held_on, notice.last_day, today())))
    expires = dt.datetime.combine(last + LIFETIME, dt.time(), dt.UTC)
    return READ.token(f"{notice.pk}-{firm.pk}", user=user, address=address, expires=expires)


def stop_token(firm: Firm, notice: Notice | None = None, user: User | None = None) -> str:
    """Never expires: unsubscribing must not need a sign-in.

    With a notice, it names the message of this user, or of the firm's contact person, which may stand for more firms.
    """
    return STOP.token(f"{firm.pk}-{notice.pk}-{user.pk if user else 0}" if notice else firm.pk)


def find_stopping(token: str) -> list[Firm]:
    """The link's own firm, and the others that its message stood for. Empty for a link that is not valid."""
    key = STOP.key(token)
    if not key:
        return []
    firm, *message = key.split("-")
    ids = [int(firm)]
    if message:
        notice, person = message
        written = Message.objects.about(Notice(pk=notice)).filter(key__contains=f"/{notice}/{firm}/{person}/")
        for facts in written.values_list("facts", flat=True):
            ids += (facts or {}).get("other_firms", [])
    return list(dict.fromkeys(filter(None, (Firm.objects.surviving(pk=pk) for pk in dict.fromkeys(ids)))))
