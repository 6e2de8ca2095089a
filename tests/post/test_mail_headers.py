"""Senders, recipients and links as a mail server receives them."""

import email
import email.policy

import pytest

from core.mail_settings import choose_sender
from ops.setup.mail import MailServer as ServerAnswers
from ops.setup.mail import send_test_letter
from persian.contacts import read_email
from post.delivery import deliver_due
from post.models import Message
from post.privacy import error_for_staff
from post.services import send_later
from tests.post.mail_server import MailServer
from tests.support.mailers import mailers

pytestmark = pytest.mark.django_db
PERSIAN_DOMAIN = "نمونه.ایران"
IN_ASCII = "xn--hhbbbed.xn--mgba3a4f16a"
ODD_ADDRESS = "=?utf-8?q?a?=@example.org"


@pytest.fixture
def server(settings):
    with MailServer() as server:
        settings.MAILERS = mailers("smtp", host="127.0.0.1", port=server.port)
        yield server


def send(to="firm@example.org", **fields):
    send_later(channel="mail", to=to, subject="خبر", body="متن", key=to, **fields)
    deliver_due()


def received(server):
    [(_to, text)] = server.letters
    return email.message_from_string(text, policy=email.policy.default)


@pytest.mark.parametrize(
    ("sender", "name"),
    [
        ("Karun Co. <a@b.ir>", "Karun Co."),
        ("Karun, Ltd <a@b.ir>", "Karun, Ltd"),
        ('"Karun, Ltd" <a@b.ir>', "Karun, Ltd"),
        ('"Karun" Co. <a@b.ir>', '"Karun" Co.'),
        ("خوشه فاوا (اهواز): دبیرخانه <a@b.ir>", "خوشه فاوا (اهواز): دبیرخانه"),
        ("=?utf-8?b?2K7ZiNi02Yc=?= <a@b.ir>", "خوشه"),
        ("<a@b.ir>", ""),
        ("a@b.ir", ""),
    ],
)
def test_sender_keeps_its_name(server, settings, sender, name):
    settings.DEFAULT_FROM_EMAIL = choose_sender(sender, settings.MAILERS["default"])

    send()

    [mailbox] = received(server)["From"].addresses
    assert mailbox.display_name == name
    assert mailbox.addr_spec == "a@b.ir"


def test_setup_takes_the_same_sender(server):
    answers = ServerAnswers(host="127.0.0.1", port=str(server.port), security="none", user="", password="")

    send_test_letter(answers, sender="Karun Co. <a@b.ir>", to="clerk@example.org", site="localhost")

    assert received(server)["From"] == '"Karun Co." <a@b.ir>'


def test_sender_with_a_persian_domain(server, settings):
    settings.DEFAULT_FROM_EMAIL = choose_sender(f"خوشه <info@{PERSIAN_DOMAIN}>", settings.MAILERS["default"])

    send()

    assert received(server)["From"] == f"خوشه <info@{IN_ASCII}>"
    assert received(server)["Message-ID"].endswith(f"@{IN_ASCII}>")


@pytest.mark.parametrize(
    ("typed", "recipient"),
    [
        (f"info@{PERSIAN_DOMAIN}", f"info@{IN_ASCII}"),
        ("o'neil+news@example.org", "o'neil+news@example.org"),
        ("a=b/c?d@example.org", "a=b/c?d@example.org"),
    ],
)
def test_accepted_address_gets_mail(server, typed, recipient):
    address = read_email(typed)

    send(address, reply_to=address)

    assert [to for to, _text in server.letters] == [recipient]
    assert received(server)["Reply-To"] == recipient


@pytest.mark.usefixtures("english")
@pytest.mark.parametrize("address", [ODD_ADDRESS, '"a\x01b"@example.org', "ſ@example.org", "a@aش.ir"])
def test_odd_address_fails_alone(server, address):
    send_later(channel="mail", to=address, subject="خبر", body="متن", key="odd")

    send()

    failed = Message.objects.get(state="failed")
    assert failed.is_bad_address
    assert error_for_staff(failed) == "This email address has characters that mail servers do not accept."
    assert [to for to, _text in server.letters] == ["firm@example.org"]


def test_odd_reply_address_is_left_out(server):
    send(reply_to=ODD_ADDRESS)

    assert "Reply-To" not in received(server)


@pytest.mark.parametrize(("host", "in_header"), [("example.org:8443",) * 2, (PERSIAN_DOMAIN, IN_ASCII)])
def test_long_unsubscribe_link_stays_whole(server, host, in_header):
    path = f"/stop/{'a1:' * 60}/"

    send(stop_url=f"https://{host}{path}")

    [(_to, text)] = server.letters
    assert f"\r\nList-Unsubscribe: <https://{in_header}{path}>\r\n" in text
