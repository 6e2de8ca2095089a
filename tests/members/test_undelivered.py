"""Registration and a colleague's invitation say when their message failed. Pages that guard an account do not."""

import smtplib

import pytest
from django.core import signing
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from lxml import html

from post import delivery
from post.channels import Refused
from post.gateways.responses import NUMBER
from post.models import Message
from tests.accounts.links import ask_for_code
from tests.members import build_firms, registering
from tests.support import build
from tests.support.forms import submit_form
from tests.support.surfaces import text_at

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")
MOBILE = "09161234567"
SENT = "We sent a six-digit code"
FAILED = "could not be delivered"


@pytest.fixture
def fail(monkeypatch):
    """``fail()`` lets the provider refuse all that is due."""

    def deliver(error=None):
        def refuse(_message):
            raise error or Refused(NUMBER)

        with monkeypatch.context() as patch:
            for channel in delivery.SENDERS:
                patch.setitem(delivery.SENDERS, channel, refuse)
            delivery.deliver_due()

    return deliver


def words_at(client, url):
    return " ".join(text_at(client, url).split())


@pytest.mark.parametrize("contact", [MOBILE, "new@example.org"])
def test_registration_offers_another_address(client, fail, contact):
    token, _draft = registering.begin(client, contact)
    check = registering.address(token, "check")
    assert SENT in words_at(client, check)

    fail()

    assert SENT not in words_at(client, check)
    assert FAILED in words_at(client, check)
    assert reverse("members:register_contact", args=[token]) in client.get(check).text

    page = submit_form(client, reverse("members:register_contact", args=[token]), {"contact": "other@example.org"})

    assert SENT in page.text


def test_registration_knows_of_an_outage(client, fail):
    token, _draft = registering.begin(client)

    fail(smtplib.SMTPServerDisconnected())

    assert "The code has not been sent" in words_at(client, registering.address(token, "check") + "?sent=1")
    assert "on its way" not in words_at(client, registering.address(token, "check") + "?sent=1")


def test_saved_draft_promises_no_failed_link(client, fail):
    token, _draft = registering.begin(client)
    fail()

    text = words_at(client, registering.address(token, "documents") + "?kept=1")

    assert "Use the link sent to" not in text
    assert "Bookmark this page" in text
    assert FAILED in text


@pytest.fixture
def firm(client):
    representative = build_firms.representative()
    client.force_login(representative.user)
    return representative.firm


def invite(client, firm):
    return submit_form(client, build_firms.account_url(firm, "desk_people"), {"contact": MOBILE})


def pages_of(firm, client, staff):
    office = Client()
    office.force_login(staff)
    own = words_at(client, build_firms.account_url(firm, "desk_people"))
    return own, words_at(office, reverse("admin:members_firm_change", args=[firm.pk]))


def test_invitation_waits_until_it_is_sent(client, firm, staff):
    invite(client, firm)
    own, office = pages_of(firm, client, staff)
    assert "not sent yet" in own
    assert "Invited on" not in office

    delivery.deliver_due()

    own, office = pages_of(firm, client, staff)
    assert "not sent yet" not in own
    assert "Invited on" in office


def test_failed_invitation_offers_another_address(client, firm, staff, fail):
    invite(client, firm)

    fail()

    own, office = pages_of(firm, client, staff)
    assert f"{FAILED}. Use another email or mobile number" in own
    assert "Pending" not in own
    assert FAILED in office


def test_only_a_failed_invitation_can_be_repeated(client, firm, fail):
    invite(client, firm)
    assert "already has a pending invitation" in invite(client, firm).text
    fail()

    page = invite(client, firm).accepted()

    assert FAILED not in page.text
    assert firm.invitations.open().count() == 1


@pytest.mark.parametrize(
    ("name", "field"), [("account_request_login_code", "login"), ("account_reset_password", "email")]
)
def test_account_pages_are_alike_for_every_address(fail, name, field):
    addresses = ["failed@example.org", "sent@example.org", "nobody@example.org"]
    for address in addresses[:2]:
        build.user(email=address)
    pages = set()
    for address in addresses:
        client = Client()
        url = client.post(reverse(name), {field: address}).url
        if address == addresses[0]:
            fail()
        delivery.deliver_due()
        pages.add((url, words_at(client, url).replace(address, "")))

    assert Message.objects.get(to=addresses[0]).state == "failed"
    assert len(pages) == 1


def test_code_page_of_a_link_is_alike_for_every_address(fail):
    addresses = ["failed@example.org", "sent@example.org", "nobody@example.org"]
    firm = build_firms.firm()
    for address in addresses[:2]:
        build_firms.representative(firm, build.user(email=address))
    unnamed = signing.Signer(salt="market.need-letters", sep=".").sign(str(firm.pk))
    url = reverse("market:need_letters_start", args=[unnamed])
    pages = set()
    for address in addresses:
        client = Client()
        ask_for_code(client, url, address)
        if address == addresses[0]:
            fail()
        delivery.deliver_due()
        words = html.fromstring(client.get(url).text).find(".//main").text_content()
        pages.add(words.replace(address, ""))

    assert Message.objects.get(to=addresses[0]).state == "failed"
    [page] = pages
    assert "has access to this page" in page


def test_users_page_does_not_call_an_issued_link_sent(client, administrator):
    person = build.user(invited_at=timezone.now())
    client.force_login(administrator)

    text = words_at(client, reverse("admin:accounts_user_change", args=[person.pk]))

    assert "Invitation issued at" in text
