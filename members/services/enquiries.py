"""Store enquiries and forward them by email and SMS, without revealing the firm's contacts."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone, translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.models import User
from council.domain.addresses import absolute_lazy
from members.domain.recipients import Topic, recipients_of
from members.models import Enquiry, EnquiryReply, Firm
from members.notifications import message_kinds as kinds
from persian.digits import localised
from post.models import Message
from post.outcome import can_reach
from post.services import send_letter

MOST_REPLIES = 5  # to one enquiry: the portal is no way to keep writing to strangers
LONGEST_SMS_REPLY = 400


def ways_to(firm: Firm) -> list[tuple[str, str]]:
    """(address, language) for the email and the SMS of each recipient of the firm's enquiries."""
    return [(address, one.language) for one in recipients_of(firm, Topic.ENQUIRIES) for address in one.addresses]


@transaction.atomic
def write_to_firm(*, firm: Firm, name: str, contact: str, text: str) -> Enquiry:
    """Store and forward an enquiry, with a copy to its author. Raises ValidationError for an unreachable firm.

    Sample firms accept it anyway, so that the demo can show the result.
    """
    ways = [(address, one) for one in recipients_of(firm, Topic.ENQUIRIES) for address in one.addresses]
    if not ways and not firm.is_sample:
        raise ValidationError(
            _("This firm cannot be reached through the portal at the moment. Please contact the secretariat.")
        )
    enquiry = Enquiry.objects.create(firm=firm, name=name, contact=contact, text=text, is_sample=firm.is_sample)
    for place, (address, one) in enumerate(ways):
        tell(enquiry, address, one.language, key=f"enquiry/{enquiry.pk}/{place}", is_copy=False, owner=one.user)
    tell(enquiry, contact, translation.get_language() or "fa", key=f"enquiry/{enquiry.pk}/copy", is_copy=True)
    return enquiry


def note_answered(enquiry: Enquiry) -> None:
    """Mark the enquiry as answered. The first timestamp is retained."""
    Enquiry.objects.waiting().filter(pk=enquiry.pk).update(answered_at=timezone.now())


def tell(enquiry: Enquiry, address: str, language: str, *, key: str, is_copy: bool, owner: User | None = None) -> Any:
    words = gettext_lazy("Your message to %(firm)s") if is_copy else gettext_lazy("New message for %(firm)s")
    context = {
        "enquiry": enquiry,
        "firm": enquiry.firm,
        "is_copy": is_copy,
        "url": absolute_lazy("members:desk_enquiries", enquiry.firm.tracking_code) if owner else "",
    }
    return send_letter(
        address,
        "members/email/enquiry",
        context,
        language=language,
        subject=words,
        key=key,
        kind=kinds.ENQUIRY_COPY if is_copy else kinds.ENQUIRY,
        about=enquiry,
        facts={"firm": enquiry.firm_id},
        owner=owner,
        author=enquiry.contact,
        reply_to="" if is_copy else enquiry.contact,
    )


def may_reply(enquiry: Enquiry) -> bool:
    """No query if the replies are prefetched."""
    return can_reach(enquiry.contact) and len(enquiry.replies.all()) < MOST_REPLIES


@transaction.atomic
def reply_to_enquiry(*, enquiry: Enquiry, text: str, by: User) -> EnquiryReply:
    """Pass the firm's answer on by email or SMS. The same text again is the same reply. Raises ValidationError."""
    enquiry = Enquiry.objects.select_for_update(of=("self",)).select_related("firm").get(pk=enquiry.pk)
    if same := enquiry.replies.filter(text=text).first():
        return same
    if not may_reply(enquiry):
        raise ValidationError(_("No more replies can be sent through the portal. Contact the sender directly."))
    if "@" not in enquiry.contact and len(text) > LONGEST_SMS_REPLY:
        words = _("This reply will be sent by SMS, so it is limited to %(limit)s characters.")
        raise ValidationError({"text": words % {"limit": localised(LONGEST_SMS_REPLY)}})
    reply = enquiry.replies.create(text=text, by=by)
    note_answered(enquiry)
    firm = enquiry.firm
    copy = Message.objects.filter(key=f"enquiry/{enquiry.pk}/copy").first()
    url = absolute_lazy("members:firm_write", firm.slug) if hasattr(firm, "entry") else ""
    send_letter(
        enquiry.contact,
        "members/email/enquiry_reply",
        {"person": enquiry.name, "firm": firm, "reply": reply, "url": url},
        language=copy.language if copy else firm.language,  # the one in which they wrote
        subject=gettext_lazy("Reply from %(firm)s"),
        key=f"enquiry/{enquiry.pk}/reply/{reply.pk}",
        kind=kinds.ENQUIRY_REPLY,
        about=reply,
        author=by,
        reply_to=by.email or "",
    )
    return reply
