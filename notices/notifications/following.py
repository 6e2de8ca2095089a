"""Messages to followers: the verification code and the digest, sent at most daily."""

import datetime as dt
from collections.abc import Sequence
from dataclasses import dataclass

from django.conf import settings
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.services.contact_codes import CODE_LIVES, written_code
from council.domain.addresses import absolute
from council.models import Cluster
from notices.domain.following_links import code_token, mine_token, stop_token
from notices.models import Follower
from notices.notifications.message_kinds import DIGEST, FOLLOW_CODE
from notices.registries.subjects import Named, News, names_of
from persian.numbers import number
from post.models import Message
from post.services import letter, send_letter

KEYS = "follow/"  # prefix of message keys
MOST = 8  # items per topic; the rest are on its page


@dataclass(frozen=True)
class Part:
    """One topic's news in a digest. No item appears in two parts."""

    topic: str
    named: Named
    news: Sequence[News]

    @property
    def shown(self) -> Sequence[News]:
        return self.news[:MOST]

    @property
    def more(self) -> int:
        return len(self.news) - len(self.shown)


def key_of(follower: Follower) -> str:
    """The prefix of this follower's message keys."""
    return f"{KEYS}{follower.pk.hex}/"


def send_code(follower: Follower, topic: str, code: str) -> None:
    """In the language of the page, and in the transaction that made the code."""
    sent_at = follower.code_sent_at or timezone.now()
    context = {
        "code": written_code(follower, code),
        "topic": names_of([topic])[topic].title,
        "url": absolute("notices:follow_code", topic, code_token(follower)),
    }
    send_letter(
        follower.contact,
        "notices/email/follow_code",
        context,
        subject=_("Your code to follow: %(topic)s") % context,
        key=f"{key_of(follower)}code/{sent_at.timestamp()}",
        secret_until=sent_at + CODE_LIVES,
        code=context["code"],
        at_once=True,
        kind=FOLLOW_CODE,
        about=follower,
    )


def news_letter(follower: Follower, parts: Sequence[Part], cluster: Cluster | None, now: dt.datetime) -> Message:
    """The unsaved digest message, in the active language."""
    count = sum(len(part.news) for part in parts)
    stop_url = absolute("notices:follow_stop", stop_token(follower))
    context = {
        "parts": [
            {
                "named": part.named,
                "url": settings.SITE_URL + part.named.url,
                "news": part.shown,
                "more": part.more and number(part.more),
                "stop_url": absolute("notices:follow_stop", stop_token(follower, part.topic)),
            }
            for part in parts
        ],
        "mine_url": absolute("notices:follow_mine", mine_token(follower)),
        "stop_url": stop_url,
        "cluster": cluster,
    }
    subject = subject_of(parts[0].news[0].title, count - 1)
    key = f"{key_of(follower)}{now.timestamp()}"
    content = {"stop_url": stop_url, "about": follower, "facts": {"topics": [part.topic for part in parts]}}
    made = letter(follower.contact, "notices/email/follow", context, subject=subject, key=key, kind=DIGEST, **content)
    made.is_bulk = True
    return made


def subject_of(first: str, others: int) -> str:
    if not others:
        return first
    return _("%(first)s and %(count)s more") % {"first": first, "count": number(others)}
