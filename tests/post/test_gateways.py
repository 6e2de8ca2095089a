"""The two gateways that ship, before providers on this machine that answer as documented, wrongly, or not at all."""

import datetime as dt
import json
import re
import socket
from types import SimpleNamespace

import pytest
from django.core.checks import run_checks
from django.db import IntegrityError, transaction
from django.urls import reverse
from django.utils import timezone

from accounts.registries.personal_records import blank_letters
from post import receipts
from post.delivery import deliver_due, try_again
from post.gateways import Kavenegar, Melipayamak
from post.gateways.transport import ask
from post.models import Message, SetAside
from post.services import send_later
from tests.post.provider import Provider

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("stopped_clock")]  # no pause or retry runs out
KEY = "6B65792F\n+ 7468"  # pasted with a line break and a blank


@pytest.fixture
def use(settings, monkeypatch):
    """``use(Kavenegar, provider)``: SMS leave by this gateway to this server, and to no other."""
    settings.SMS_USER, settings.SMS_KEY, settings.SMS_SENDER = "cluster", KEY, "10004346"
    settings.SMS_CODE_TEMPLATE, settings.SEND_TIMEOUT = "372382", 60
    for gateway in (Kavenegar, Melipayamak):
        monkeypatch.setattr(gateway, "address", "nowhere:")

    def point(gateway, provider):
        settings.SMS_GATEWAY = f"post.gateways.{gateway.__name__}"
        monkeypatch.setattr(gateway, "address", provider.url)

    return point


def text(key="text", **fields):
    fields = {"channel": "sms", "to": "+989121234567", "subject": "", "body": "جلسه فردا", "at_once": True} | fields
    return send_later(key=key, **fields)


def code(key="code"):
    return text(key, body="کد ورود: 012345", code="012345", secret_until=timezone.now() + dt.timedelta(minutes=10))


def taken(number, status=5):
    """As Kavenegar says that it took a message."""
    return 200, {"return": {"status": 200, "message": "تایید شد"}, "entries": [{"messageid": number, "status": status}]}


def said(value, status=1):
    return 200, {"Value": value, "RetStatus": status, "StrRetStatus": "Ok"}


def test_kavenegar_sends_codes_by_template_and_texts_as_they_are(use):
    sent = [code(), text()]
    with Provider(taken(8792343), taken(8792344)) as provider:
        use(Kavenegar, provider)
        assert deliver_due() == 2

    path = "/6B65792F%0A%2B%207468"
    (lookup, by_template), (send, plain) = provider.asked
    assert lookup == f"{path}/verify/lookup.json"
    assert by_template == {"receptor": "09121234567", "template": "372382", "token": "012345"}
    assert send == f"{path}/sms/send.json"
    assert 0 < int(plain.pop("localid")) < 2**60
    assert plain == {"receptor": "09121234567", "message": "جلسه فردا", "sender": "10004346"}
    for row, number in zip(sent, (8792343, 8792344), strict=True):
        row.refresh_from_db()
        assert (row.state, row.provider_id) == ("sent", f"Kavenegar {number}")
    assert (sent[0].body, sent[0].variables) == ("", None)


def test_melipayamak_sends_codes_by_number_of_the_text_and_texts_as_they_are(use):
    sent = [code(), text()]
    with Provider(said("7362514839201746"), said(7362514839201747)) as provider:
        use(Melipayamak, provider)
        assert deliver_due() == 2

    who = {"username": "cluster", "password": KEY, "to": "09121234567"}
    assert provider.asked == [
        ("/BaseServiceNumber", who | {"text": "012345", "bodyId": "372382"}),
        ("/SendSMS", who | {"from": "10004346", "text": "جلسه فردا", "isFlash": "false"}),
    ]
    for row, number in zip(sent, (7362514839201746, 7362514839201747), strict=True):
        row.refresh_from_db()
        assert (row.state, row.provider_id) == ("sent", f"Melipayamak {number}")


def refused(status, http=200):
    """Kavenegar's refusal; the provider's own words may repeat what it was sent."""
    return http, {"return": {"status": status, "message": f"{KEY} جلسه فردا"}, "entries": None}


SILENT, UNREADABLE = "Busy: The SMS provider did not answer.", "Busy: The SMS provider's answer cannot be read."
ANSWERS = [
    (Kavenegar, refused(411), "failed", "Refused: The SMS provider does not take this number. (411)"),
    (Kavenegar, refused(411, http=411), "failed", "Refused: The SMS provider does not take this number. (411)"),
    (Kavenegar, refused(402), "waiting", "Later: The SMS provider could not send it. (402)"),
    (Kavenegar, refused(451), "waiting", "Busy: The SMS provider's limit for this time is reached. (451)"),
    (Kavenegar, refused(418, http=418), "waiting", "AccountClosed: The SMS account is empty: top it up. (418)"),
    (Kavenegar, refused(599), "waiting", "Later: The SMS provider refused it. (599)"),
    (Kavenegar, (200, {"return": {}}), "waiting", UNREADABLE),
    (Kavenegar, (200, {"return": "200"}), "waiting", UNREADABLE),
    (Kavenegar, (200, {"return": {"status": 200}, "entries": ["?"]}), "sent", ""),
    (Melipayamak, said("2"), "waiting", "AccountClosed: The SMS account is empty: top it up. (2)"),
    (Melipayamak, said("", 2), "waiting", "AccountClosed: The SMS account is empty: top it up. (2)"),
    (
        Melipayamak,
        said("-10"),
        "waiting",
        "NeedsStaff: The template for one-time codes does not fit or is not approved",
    ),
    (Kavenegar, refused(429), "waiting", "AccountClosed: The SMS provider does not let this server in"),
    (Melipayamak, said("0", 35), "waiting", "AccountClosed: The SMS provider does not take the name or the key"),
    (Melipayamak, said("2", 35), "waiting", "AccountClosed: The SMS account is empty: top it up. (2)"),
    (Melipayamak, said("14", 35), "waiting", "NeedsStaff: This SMS line may not send links"),
    (Melipayamak, said("15", 35), "waiting", "NeedsStaff: This SMS line requires opt-out words"),
    (Melipayamak, said("-1", 35), "waiting", "NeedsStaff: The SMS account is closed or not complete"),
    (Melipayamak, said("18", 35), "failed", "Refused: The SMS provider does not take this number. (18)"),
    (Melipayamak, said("77", 35), "waiting", "Later: The SMS provider refused it. (77)"),
    (Melipayamak, said("", 35), "waiting", "Later: The SMS provider refused it. (35)"),
    (Melipayamak, said("7362514839201746", 35), "waiting", "Later: The SMS provider refused it. (35)"),
    (Melipayamak, said("-110", 35), "waiting", "AccountClosed: The SMS provider does not take the name or the key"),
    (Melipayamak, said("7", 7), "failed", "Refused: The text has a word that the SMS provider filters. (7)"),
    (Melipayamak, said("0", 0), "waiting", "AccountClosed: The SMS provider does not take the name or the key"),
    (Melipayamak, said(None), "sent", ""),
    (Melipayamak, (200, {"Value": "7362514839201746"}), "waiting", UNREADABLE),
    *((gateway, (502, "<h1>Bad gateway</h1>"), "waiting", UNREADABLE) for gateway in (Kavenegar, Melipayamak)),
    *((gateway, (200, "[" * 100_000), "waiting", UNREADABLE) for gateway in (Kavenegar, Melipayamak)),
    *((gateway, (200, [1]), "waiting", UNREADABLE) for gateway in (Kavenegar, Melipayamak)),
]


def test_each_answer_says_whether_and_when_it_is_tried_again(use, caplog, case):
    caplog.set_level("DEBUG")
    for gateway, answer, state, error in ANSWERS:
        with case(gateway=gateway.__name__, answer=str(answer)[:80], error=error):
            row = text()
            with Provider(answer) as provider:
                use(gateway, provider)
                deliver_due()
            row.refresh_from_db()
            assert (row.state, row.is_bad_address) == (state, "this number" in error)
            assert row.last_error.startswith(error)
            assert "جلسه" not in row.last_error
            assert KEY[:8] not in row.last_error
            assert bool(row.last_error) == bool(error)
    assert KEY[:8] not in caplog.text


def test_a_provider_that_is_silent_or_gone_is_asked_again_later(use, settings, case):
    for gateway in (Kavenegar, Melipayamak):
        with case(gateway=gateway.__name__), Provider((200, None)) as provider:
            use(gateway, provider)
            settings.SEND_TIMEOUT = 0.1
            row = text()
            assert deliver_due() == 0
            row.refresh_from_db()
            assert (row.state, row.attempts) == ("waiting", 1)
            assert row.last_error in (SILENT, "NoAnswer: the gateway did not answer within 0.1 seconds")
    row, settings.SEND_TIMEOUT = text(), 60
    with socket.socket() as door:
        door.bind(("127.0.0.1", 0))  # ours, and nobody listens behind it
        use(Kavenegar, SimpleNamespace(url=f"http://127.0.0.1:{door.getsockname()[1]}"))
        deliver_due()
    row.refresh_from_db()
    assert (row.state, row.last_error) == ("waiting", SILENT)


def test_keys_and_texts_follow_no_redirect(use):
    with Provider(taken(1)) as stranger, Provider((302, f"{stranger.url}/elsewhere")) as provider:
        use(Kavenegar, provider)
        text()
        deliver_due()
    assert len(provider.asked) == 1
    assert stranger.asked == []


def test_an_answer_without_an_end_is_cut(use, monkeypatch):
    monkeypatch.setattr("post.gateways.transport.LONGEST", 10)
    with Provider((200, {"a": "b" * 100})) as provider, pytest.raises(ConnectionError, match="cannot be read"):
        ask(provider.url, {})


def test_a_text_in_doubt_has_the_same_number_and_one_that_staff_send_again_another(use):
    row = text()
    with Provider((502, ""), taken(5), taken(6)) as provider:
        use(Kavenegar, provider)
        for _time in range(2):
            deliver_due()
            Message.objects.filter(state="waiting").update(next_try_at=timezone.now())
        Message.objects.update(state="failed")  # it did not arrive
        try_again(row)
        deliver_due()
    first, second, anew = (asked["localid"] for _path, asked in provider.asked)
    assert first == second != anew
    assert Message.objects.get().provider_id == "Kavenegar 6"


def test_an_empty_account_stands_at_the_desk_until_an_sms_leaves(use, client, staff):
    code(), text("one"), text("two")
    with Provider(refused(418), taken(7)) as provider:
        use(Kavenegar, provider)
        deliver_due()
        assert len(provider.asked) == 1  # the others wait a moment: providers shut out who asks in vain
        assert Message.objects.get(key="code").last_error == "AccountClosed: The SMS account is empty: top it up. (418)"
        client.force_login(staff)
        page = client.get(reverse("admin:post_setaside_changelist")).content.decode()
        assert "اعتبار حساب پیامک تمام شده است" in page
        assert "Kavenegar" in page

        Message.objects.update(next_try_at=timezone.now())
        assert deliver_due() == 3
    assert not SetAside.objects.exists()


def test_a_wrong_template_keeps_no_text_from_leaving(use):
    code(), text()
    with Provider(refused(424), taken(7)) as provider:
        use(Kavenegar, provider)
        assert deliver_due() == 1
    assert SetAside.objects.get().problem.startswith("The template for one-time codes")


# What arrived ------------------------------------------------------------------
def report(**statuses):
    entries = [{"messageid": int(number[1:]), "status": status} for number, status in statuses.items()]
    return 200, {"return": {"status": 200, "message": ""}, "entries": entries}


def sent_long_ago(gateway, *numbers, minutes=10):
    for number in numbers:
        row = text(f"sms {number}")
        sent_at = timezone.now() - dt.timedelta(minutes=minutes)
        Message.objects.filter(pk=row.pk).update(
            state="sent", sent_at=sent_at, ask_at=sent_at, provider_id=f"{gateway.__name__} {number}"
        )


def state_of(number):
    row = Message.objects.get(key=f"sms {number}")
    return row.state, row.last_error, row.arrived_at is not None, row.ask_at is not None


def test_what_did_not_arrive_counts_as_such(use, case):
    questions = {
        Kavenegar: (report(m1=10, m2=11, m3=5, m999=11), {"messageid": "1,2,3,4"}),
        Melipayamak: (said("1,2,0,100"), {"username": "cluster", "password": KEY, "recID": "1,2,3,4"}),
    }
    for gateway, (answer, asked) in questions.items():
        with case(gateway=gateway.__name__), Provider(answer) as provider:
            use(gateway, provider)
            sent_long_ago(gateway, 1, 2, 3, 4)
            receipts.look_now_and_then()
            receipts.look_now_and_then()  # too early
            assert [fields for _path, fields in provider.asked] == [asked]
            assert state_of(1) == ("sent", "", True, False)
            assert state_of(2) == ("failed", "Returned: It did not reach the telephone.", False, False)
            assert state_of(3) == state_of(4) == ("sent", "", False, True)
            receipts.cache.delete("post/receipts")


def test_reports_are_asked_for_in_few_calls_and_not_for_ever(use, monkeypatch):
    monkeypatch.setattr(Kavenegar, "reports_at_once", 2)
    monkeypatch.setattr(receipts, "CALLS", 2)
    sent_long_ago(Kavenegar, *range(1, 6))
    sent_long_ago(Kavenegar, 6, minutes=40 * 60)
    sent_long_ago(Melipayamak, 7)
    with Provider(report()) as provider:
        use(Kavenegar, provider)
        receipts.read_reports(Kavenegar())
    assert [fields["messageid"] for _path, fields in provider.asked] == ["6,1", "2,3"]
    assert state_of(6) == ("sent", "", False, False)
    assert state_of(7) == ("sent", "", False, False)  # another provider's: this one would tell of a stranger's message


def test_reports_that_fit_no_question_change_nothing(use, case):
    for answer in (said("1"), said("-3,1,1"), (200, "?"), said(None)):
        with case(answer=answer), Provider(answer) as provider:
            use(Melipayamak, provider)
            sent_long_ago(Melipayamak, 1, 2)
            with pytest.raises(Exception, match="cannot be read"):
                receipts.read_reports(Melipayamak())
            assert state_of(1) == state_of(2) == ("sent", "", False, True)


# Around them ---------------------------------------------------------------------
class Released:
    """As written against the first release."""

    got = []

    def send(self, to, body, message_id):
        self.got.append((to, body, message_id))
        return {"answer": body}


class Forwarding(Released):
    """One that hands on whatever it is called with."""

    def send(self, **fields):
        return super().send(**fields)


def test_gateways_of_the_first_release_work_unchanged(settings, case):
    for gateway in (Released, Forwarding):
        with case(gateway=gateway.__name__):
            Released.got.clear()
            settings.SMS_GATEWAY = f"tests.post.test_gateways.{gateway.__name__}"
            row = code()
            assert deliver_due() == 1
            row.refresh_from_db()
            ((to, body, message_id),) = Released.got
            assert (to, body) == ("+989121234567", "کد ورود: 012345")
            assert re.fullmatch(r"[0-9a-f]{32}@localhost", message_id)
            assert (row.state, row.provider_id, row.ask_at) == ("sent", "", None)


def test_what_a_gateway_lacks_is_named_at_the_start(settings):
    settings.SMS_GATEWAY, settings.SMS_KEY = "post.gateways.Melipayamak", "key"
    (found,) = run_checks(tags=["portal"])
    assert found.id == "portal.E009"
    assert found.msg.endswith("cannot send without SMS_USER, SMS_SENDER, SMS_CODE_TEMPLATE.")

    settings.SMS_GATEWAY, settings.SMS_CODE_TEMPLATE = "post.gateways.Kavenegar", "sign-in"
    assert run_checks(tags=["portal"]) == []


def test_a_code_stays_in_no_column():
    row = code()
    with pytest.raises(IntegrityError), transaction.atomic():
        Message.objects.filter(pk=row.pk).update(state="failed", body="")
    blank_letters(Message.objects.filter(pk=row.pk))
    assert "012345" not in json.dumps(Message.objects.values().get(), default=str)


def test_the_desk_shows_the_reason_in_persian_and_no_code(use, client, staff):
    row = code()
    with Provider(refused(411)) as provider:
        use(Kavenegar, provider)
        deliver_due()
    Message.objects.update(provider_id="Kavenegar 8792343")
    client.force_login(staff)
    page = client.get(reverse("admin:post_message_change", args=[row.pk])).content.decode()
    assert "8792343" not in page  # the provider's panel would give the number for it
    assert "سرویس پیامک این شماره را نمی‌پذیرد. (411)" in page
    assert "012345" not in page
    assert "012345" not in json.dumps(list(Message.objects.values()), default=str)
