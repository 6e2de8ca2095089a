"""The kinds of message that this app sends, and what is checked just before each is sent."""

import datetime as dt

from django.utils.translation import gettext_lazy as _

from accounts.models import User
from members.domain.recipients import is_recipient, is_still_with_firm
from notices.domain.audience import counted_replies, eligible_firms, to_write_to
from notices.domain.states import is_current
from notices.models import Follow, Follower, Notice, own_senders
from persian.jalali import today
from post import kinds
from post.models import Message


def current_notice(message: Message) -> Notice | None:
    """The notice, if it is still as the message describes it and the recipient still acts for an eligible firm."""
    firm = message.facts["firm"]
    version = message.facts["version"]
    notice = Notice.objects.select_related("from_firm").filter(pk=message.about_id, row_version=version).first()
    if notice is None or not is_current(notice) or not eligible_firms(notice).filter(pk=firm).exists():
        return None
    return notice if is_recipient(message.to, firm) else None


def is_invited(message: Message) -> bool:
    notice = current_notice(message)
    return notice is not None and to_write_to(notice).filter(pk=message.facts["firm"]).exists()


def is_change_current(message: Message) -> bool:
    return current_notice(message) is not None


def comes_tomorrow(message: Message) -> bool:
    notice = current_notice(message)
    if notice is None or notice.held_on != today() + dt.timedelta(days=1):
        return False
    return counted_replies(notice).filter(firm=message.facts["firm"], is_coming=True).exists()


def acts_for_firm(message: Message) -> bool:
    return is_recipient(message.to, message.facts["firm"])


def is_still_paused(message: Message) -> bool:
    notice = Notice.objects.select_related("from_firm").filter(pk=message.about_id).first()
    return notice is not None and notice.is_asker_inactive and acts_for_firm(message)


def awaits_purchase(message: Message) -> bool:
    notice = Notice.objects.select_related("from_firm").filter(pk=message.about_id, last_day__lt=today()).first()
    if notice is None or not is_current(notice):
        return False
    if notice.from_firm_id:
        return is_recipient(message.to, notice.from_firm_id)
    return message.owner is not None and speaks_for_network(notice, message.owner)


def speaks_for_network(notice: Notice, user: User) -> bool:
    return bool(own_senders(user)[1].filter(network=notice.from_network_id).exists())


def has_follower(message: Message) -> bool:
    return Follower.objects.filter(pk=message.about_id, contact=message.to).exists()


def still_follows(message: Message) -> bool:
    """A digest is dropped once its reader follows none of its topics."""
    follows = Follow.objects.filter(follower=message.about_id, follower__contact=message.to)
    return follows.filter(topic__in=message.facts["topics"]).exists()


INVITATION = kinds.register("notices.invitation", _("notice or invitation"), check=is_invited)
CHANGE = kinds.register("notices.change", _("change to a notice"), check=is_change_current)
CANCELLATION = kinds.register(
    "notices.cancellation", _("cancellation of a gathering or joint purchase"), check=acts_for_firm
)
REMINDER = kinds.register("notices.reminder", _("gathering reminder"), check=comes_tomorrow)
ANSWERS_CLOSED = kinds.register("notices.answers_closed", _("replies to a joint purchase"), check=awaits_purchase)
PURCHASE = kinds.register("notices.purchase", _("outcome of a joint purchase"), check=acts_for_firm)
PAUSE = kinds.register("notices.pause", _("joint purchase on hold"), check=is_still_paused)
FOLLOW_CODE = kinds.register("notices.follow_code", _("follower verification code"), check=has_follower)
DIGEST = kinds.register("notices.digest", _("updates for a follower"), check=still_follows)

kinds.register_legacy(r"notice-", is_still_with_firm)
