"""What really left the portal, by email and by SMS."""

import datetime as dt
import re
from dataclasses import dataclass

from django.conf import settings
from django.core import mail
from django.utils import timezone

from post.delivery import deliver_due
from post.models import Message

_sms = []


class RecordingSms:
    def send(self, *, to, body, message_id):
        _sms.append((message_id, to, body))


@dataclass(frozen=True)
class Sent:
    """``text`` is subject, body and attachments as they left; ``message`` is the row of the outbox."""

    to: str
    text: str
    message: Message
    at: dt.datetime

    @property
    def kind(self):
        return self.message.kind_name

    @property
    def links(self):
        return re.findall(rf"{re.escape(settings.SITE_URL)}(/[^\s<>\"»)]*[^\s<>\"»).,،])", self.text)


def deliver():
    """Run the real delivery until nothing is due."""
    mail.outbox, _sms[:] = [], []
    while deliver_due():
        pass
    failed = list(Message.objects.exclude(last_error="").values_list("kind_name", "last_error"))
    assert not failed, f"Messages could not be sent: {failed}"
    left = [(email.extra_headers["Message-ID"].strip("<>"), email.to[0], text_of(email)) for email in mail.outbox]
    left = [(key.partition("@")[0], to, text) for key, to, text in left + _sms]
    rows = {row.sent_as: row for row in Message.objects.filter(sent_as__in=[key for key, _to, _text in left])}
    sent = [Sent(to, text, rows[key], timezone.now()) for key, to, text in left]
    return sorted(sent, key=lambda one: one.message.pk)


def text_of(email):
    return "\n".join([email.subject, email.body, *(str(content) for _name, content, _type in email.attachments)])
