"""Staff see the delivery state of a private message, and nothing that says whom it is for or what it says."""

import datetime as dt

import pytest
from django.contrib.admin.models import LogEntry
from django.urls import reverse
from django.utils import translation

from ops.message_kinds import ALERT
from persian.jalali import format_moment
from post import kinds
from post.models import Message
from post.privacy import error_for_staff
from post.services import Attachment, send_later

pytestmark = pytest.mark.django_db
LIST = "/admin/post/message/"
WRITTEN = dt.datetime(2026, 5, 4, 9, 17, tzinfo=dt.UTC)
BID = kinds.Kind("test.bid", "Receipt of a bid")


@pytest.fixture(autouse=True)
def registered(monkeypatch):
    kinds.discover()
    monkeypatch.setitem(kinds._kinds, BID.name, BID)


def failed(kind, key="karun/1", to="karun@example.org"):
    """Every column that could identify the recipient holds the word “karun”."""
    content = {
        "subject": "To karun",
        "body": "Dear karun",
        "attachment": Attachment("karun.ics", "text/plain", "karun"),
    }
    content |= {"reply_to": "karun@example.net", "author": "karun@example.net", "about": "karun/1"}
    row = send_later(channel="mail", to=to, key=key, kind=kind, stop_url="https://karun.example/", **content)
    error = "SMTPRecipientsRefused: {'karun@example.org': (550, b'no user karun')}"
    Message.objects.filter(pk=row.pk).update(state="failed", last_error=error, provider_id="karun", created_at=WRITTEN)
    return Message.objects.get(pk=row.pk)


def pages_about(client, row):
    change = f"{LIST}{row.pk}/change/"
    pages = [client.post(change, {"_continue": "1"}, follow=True)]
    pages += [client.get(url) for url in (LIST, change, f"{LIST}{row.pk}/history/", reverse("admin:index"))]
    pages += [client.post(LIST, {"action": "close", "_selected_action": [row.pk]}, follow=True)]
    return " ".join(page.text for page in pages) + " ".join(LogEntry.objects.values_list("object_repr", flat=True))


@pytest.mark.parametrize("kind", [BID, None, kinds.Kind("test.forgotten", "", staff_readable=True)])
def test_no_role_learns_the_recipient_or_the_content(client, kind, facilitator, staff, administrator):
    """Also for a message from before kinds, and one whose kind is not registered."""
    row = failed(kind)

    for user in (facilitator, staff, administrator):
        client.force_login(user)
        shown = pages_about(client, row)
        assert "karun" not in shown
        assert format_moment(WRITTEN) not in shown
        assert "SMTPRecipientsRefused 550" in shown


def test_the_same_pages_show_a_readable_kind(client, administrator):
    client.force_login(administrator)

    shown = pages_about(client, failed(ALERT))

    expected = ["karun@example.org", "To karun", "Dear karun", "karun/1", "no user karun", format_moment(WRITTEN)]
    assert [text for text in expected if text not in shown] == []


def test_search_filters_and_sorting_do_not_reveal_what_is_hidden(client, administrator):
    last, first = failed(BID, "karun/1", "z-karun@example.org"), failed(BID, "karun/2", "a-karun@example.org")
    readable = failed(ALERT, "karun/3")
    client.force_login(administrator)

    def listed(**query):
        return list(client.get(LIST, query, follow=True).context["cl"].result_list)

    assert listed(q="karun") == [readable]
    assert listed(kind=BID.name) == [first, last]
    for lookup in ("to__startswith", "key__startswith", "about", "owner__email__startswith", "reply_to"):
        assert client.get(LIST, {lookup: "a"}).status_code in (302, 400)
    for column in range(2, 8):
        assert listed(kind=BID.name, o=column) == listed(kind=BID.name, o=-column) == [first, last]


def test_a_dropped_message_says_why(client, staff):
    row = failed(BID)
    Message.objects.drop(Message.DropReason.SUPERSEDED)
    client.force_login(staff)

    page = client.get(f"/en{LIST}{row.pk}/change/").text

    assert "Cancelled before sending" in page
    assert "The item this message is about was changed or cancelled before it was sent." in page


@pytest.mark.parametrize(
    ("error", "shown"),
    [
        ("Returned: 5.1.1; smtp; 550 karun@example.org is unknown", "Returned 5.1.1"),
        ("limit of the provider: SMTPDataError: (554, b'daily quota')", "limit of the provider: SMTPDataError 554"),
        (
            "Refused: The SMS provider does not take this number. (411)",
            "The SMS provider does not accept this number. (411)",
        ),
        ("karun@example.org: refused", ""),
    ],
)
def test_an_error_is_reduced_to_its_type_and_status(error, shown):
    with translation.override("en"):
        assert error_for_staff(Message(last_error=error)) == shown
