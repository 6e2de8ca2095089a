"""Forward contact form messages to the office as emails that can be replied to."""

import hashlib

from django.utils.translation import gettext_lazy as _

from accounts.domain import roles
from accounts.models import User
from council.models import Cluster
from council.notifications.message_kinds import CONTACT
from post.channels import can_send_mail
from post.services import send_letter


def readers() -> list[tuple[str, str]]:
    """(address, language): the office's own address, else those of the facilitators. At most two queries.

    Sample addresses are skipped, because nobody reads them.
    """
    if not can_send_mail():
        return []
    own = Cluster.objects.filter(has_sample_office=False).exclude(office_email="")
    office = own.values_list("office_email", flat=True).first()
    if office:
        return [(office, "fa")]
    staff = User.objects.filter(is_active=True, groups__name=roles.FACILITATOR).order_by("pk")
    return [(email, language) for email, language in staff.values_list("email", "language") if email]


def tell_office(*, name: str, contact: str, text: str, key: str, author: User | None = None) -> None:
    """The same page sent again writes nothing new. A reply goes to the writer."""
    for place, (address, language) in enumerate(readers()):
        digest = hashlib.sha256(f"{key}/{contact}/{text}".encode()).hexdigest()[:40]
        subject = _("Message from %(name)s")
        context = {"name": name, "contact": contact, "text": text}
        content = {"language": language, "subject": subject, "key": f"office/{digest}/{place}", "reply_to": contact}
        send_letter(address, "council/email/written", context, kind=CONTACT, author=author or contact, **content)
