"""The links in messages about requests: answering as a partner, subscribing a firm, and unsubscribing it."""

import datetime as dt

from django.utils.translation import gettext_lazy as _

from accounts.domain.links import Claim, PersonalLink, PlainLink, read_legacy
from market.models import AnswerPartner
from members.domain.recipients import Topic, recipients_of
from members.models import Firm

SALT, PARTNER = "market.need-letters", "market.answer-partner"
LIFETIME = dt.timedelta(days=365)
NO_LONGER = _("You no longer represent this firm.")
UNSUBSCRIBE = PlainLink(SALT)


def stop_token(firm):
    """Works for good: nobody should have to sign in to be left alone."""
    return UNSUBSCRIBE.token(firm.pk)


def find_firm(token):
    """The firm behind an unsubscribe link; None for a forged one."""
    key = UNSUBSCRIBE.key(token)
    return Firm.objects.surviving(pk=key) if key else None


def legacy_claim(token, salt):
    """Links of release 0.2.0 name a row and nobody."""
    key = read_legacy(token, salt)
    return Claim(key) if key else None


def standing_partner(key):
    """None once the firm was taken out or the bid withdrawn."""
    rows = AnswerPartner.objects.select_related("firm", "answer__firm", "answer__file", "answer__need__institution")
    return rows.exclude(answer__state="withdrawn").filter(pk=key).first()


SUBSCRIBE = PersonalLink(
    purpose="requests",
    lifetime=LIFETIME,
    find=lambda key: Firm.objects.surviving(pk=key),
    holders=lambda firm: recipients_of(firm, Topic.MEMBERSHIP),
    refusal=NO_LONGER,
    legacy=lambda token: legacy_claim(token, SALT),
)
JOINT_BID = PersonalLink(
    purpose="partner",
    lifetime=LIFETIME,
    find=standing_partner,
    holders=lambda partner: recipients_of(partner.firm, Topic.MEMBERSHIP),
    refusal=NO_LONGER,
    legacy=lambda token: legacy_claim(token, PARTNER),
)


def start_token(firm, recipient):
    return SUBSCRIBE.token(firm.pk, user=recipient.user, address=recipient.address)


def partner_token(partner, recipient=None):
    """For one person of the partner firm; by default the first."""
    recipient = recipient or recipients_of(partner.firm, Topic.MEMBERSHIP)[0]
    return JOINT_BID.token(partner.pk, user=recipient.user, address=recipient.address)
