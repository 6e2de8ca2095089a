"""Letters that were taken and came back are told to staff."""

import pytest

from post import bounces
from post.channels import message_id
from post.delivery import deliver_due
from post.models import Message
from post.services import send_later
from tests.post.mailboxes import Imap, Mailbox, Pop

pytestmark = pytest.mark.django_db

REPORT = """From: Mail Delivery System <MAILER-DAEMON@mail.example>
To: portal@localhost
Subject: Undelivered Mail Returned to Sender
MIME-Version: 1.0
Content-Type: multipart/report; report-type=delivery-status; boundary="part"

--part
Content-Type: text/plain

I'm sorry to have to inform you that your message could not be delivered.

--part
Content-Type: message/delivery-status

Reporting-MTA: dns; mail.example

Final-Recipient: rfc822; {to}
Action: {action}
Status: 5.1.1
Diagnostic-Code: smtp; 550 5.1.1 <{to}>: Recipient address
    rejected

--part
Content-Type: {copy}

From: portal@localhost
Message-ID: <{id}>
Subject: x

--part--
"""
PERSON = "From: a@example.org\r\nSubject: a question\r\nContent-Type: text/plain\r\n\r\nHello"


def sent(key):
    send_later(channel="mail", to=f"{key}@example.org", subject="خبر", body="متن", key=key)
    deliver_due()
    return Message.objects.get(key=key)


def report(message, action="failed", copy="text/rfc822-headers"):
    text = REPORT.format(to=message.to, action=action, copy=copy, id=message_id(message))
    return text.replace("\n", "\r\n").encode()


@pytest.fixture
def mails():
    """Two that came back, one that is late, one of somebody else's letters, and a question of a person."""
    first, second, late, fine = (sent(key) for key in ("first", "second", "late", "fine"))
    stranger = report(fine).replace(message_id(fine).encode(), b"0" * 32 + b"@elsewhere.example")
    return [report(first), report(second, copy="message/rfc822"), report(late, "delayed"), stranger, PERSON.encode()]


def states():
    return dict(Message.objects.values_list("key", "state"))


@pytest.mark.parametrize(("kind", "scheme"), [(Imap, "imap"), (Pop, "pop3")])
def test_reports_are_read_once_and_other_mail_stays(settings, mails, kind, scheme):
    with Mailbox(kind, mails) as box:
        settings.RETURNS_URL = f"{scheme}://portal%40localhost:pass%20word@127.0.0.1:{box.port}"
        found = bounces.read_returns(), bounces.read_returns()

    assert found == (2, 0)
    assert states() == {"first": "failed", "second": "failed", "late": "sent", "fine": "sent"}
    assert Message.objects.get(key="first").last_error == (
        "Returned: 5.1.1; smtp; 550 5.1.1 <first@example.org>: Recipient address rejected"
    )
    assert mails[-1] in box.mails
    assert len(mails) not in box.read


def test_pop_deletes_only_delivery_reports_about_our_own_messages(settings, mails):
    receipt = mails[0].replace(b"delivery-status", b"disposition-notification")
    with Mailbox(Pop, [*mails, receipt]) as box:
        settings.RETURNS_URL = f"pop3://name:word@127.0.0.1:{box.port}"
        bounces.read_returns()
        bounces.read_returns()  # answered only after the server has closed the first session

    assert box.mails == [*mails[3:], receipt]


def test_a_bounce_marks_the_address_only_if_it_says_that_nobody_is_there(settings):
    unknown, blocked = sent("unknown"), sent("blocked")
    with Mailbox(Imap, [report(unknown), report(blocked).replace(b"5.1.1", b"5.7.26")]) as box:
        settings.RETURNS_URL = f"imap://name:word@127.0.0.1:{box.port}"
        bounces.read_returns()

    assert dict(Message.objects.values_list("key", "is_bad_address")) == {"unknown": True, "blocked": False}


def test_servers_that_answer_in_their_own_language_are_read_too(settings):
    """In plain UTF-8, which is no proper header; and the next report is read as well."""
    first, second = sent("first"), sent("second")
    persian = report(first).replace(b"Recipient address", "صندوق پیدا نشد".encode())
    with Mailbox(Imap, [persian, report(second)]) as box:
        settings.RETURNS_URL = f"imap://name:word@127.0.0.1:{box.port}"
        assert bounces.read_returns() == 2

    assert "صندوق پیدا نشد" in Message.objects.get(key="first").last_error


@pytest.mark.usefixtures("stopped_clock")
def test_the_clock_looks_where_a_mailbox_is_named_and_not_each_minute(settings, monkeypatch):
    looks = []
    monkeypatch.setattr(bounces, "read_returns", lambda: looks.append(1))
    settings.RETURNS_URL = ""
    bounces.look_now_and_then()
    assert looks == []

    settings.RETURNS_URL = "imaps://name:word@mail.example"
    bounces.look_now_and_then()
    bounces.look_now_and_then()
    assert looks == [1]


@pytest.mark.parametrize(("kind", "scheme"), [(Imap, "imap"), (Pop, "pop3")])
def test_password_needs_no_escapes(settings, mails, kind, scheme):
    with Mailbox(kind, mails) as box:
        settings.RETURNS_URL = f"{scheme}://portal@localhost:Aa@1/2#@127.0.0.1:{box.port}"
        assert bounces.read_returns() == 2
