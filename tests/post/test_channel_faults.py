"""A fault of the mail server or the SMS account is not the recipient's: messages are kept, and the monitor alerts."""

import datetime as dt

import pytest
import time_machine
from django.utils import timezone, translation

from ops.monitoring.channels import channels
from ops.monitoring.health_checks import of_tables
from post import kinds
from post.audience import is_owed
from post.delivery import came_back, deliver_due
from post.gateways import Melipayamak
from post.models import Message
from post.queue_stats import waiting
from tests.post import test_gateways, test_mail_servers
from tests.post.mail_server import MailServer
from tests.post.provider import Provider
from tests.post.test_gateways import said, text
from tests.post.test_mail_servers import letters
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("stopped_clock")]  # a paused channel stays paused
mail_to, use = test_mail_servers.mail_to, test_gateways.use
RELAY_DENIED = "554 5.7.1 <0@example.org>: Relay access denied"
DEAD, LATER, PAUSED = ("failed", True, "sent"), ("waiting", False, "sent"), ("waiting", False, "waiting")
REPLIES = {
    "550 5.1.1 <0@example.org>: Recipient address rejected: User unknown in relay recipient table": DEAD,
    "550 5.1.1 <daily.sender@example.org> does not exist": DEAD,
    "550 5.1.10 RESOLVER.ADR.RecipientNotFound": DEAD,
    "550 5.2.1 The account is disabled": DEAD,
    "550 No Such User Here": DEAD,
    "550 unknown user": DEAD,
    "450 4.1.2 <0@example.org>: Recipient address rejected: Domain not found": LATER,
    "450 4.2.0 Greylisted": LATER,
    "552 5.2.2 Mailbox full": LATER,
    RELAY_DENIED: PAUSED,
    "553 5.7.1 <portal@localhost>: Sender address rejected: not owned by user": PAUSED,
    "550 5.1.0 <portal@localhost>: Sender address rejected: User unknown in virtual mailbox table": PAUSED,
    "553 5.1.8 <portal@localhost>: Domain not found": PAUSED,
    "530 5.7.0 Must issue a STARTTLS command first": PAUSED,
    "550 Sender verify failed": PAUSED,
    "550 Blocked: 5.1.1.9 is listed": LATER,
    "550 Unrouteable address": LATER,
    "550 The mail server could not deliver mail to 0@example.org. The account or domain may not exist": LATER,
    "451 4.7.1 Please try again later": LATER,
    "450 4.7.1 Client host rejected: Greylisted": LATER,
}


@pytest.fixture(autouse=True)
def sender(settings):
    """A missing one raises an alert of its own."""
    settings.DEFAULT_FROM_EMAIL = "portal@cluster.example"


def wrong():
    return [reading.name for reading in channels() if reading.is_wrong]


def deliver_for(hours, every):
    """Returns the moment after the last round."""
    start = timezone.now()
    for minutes in range(0, hours * 60, every):
        with time_machine.travel(start + dt.timedelta(minutes=minutes), tick=False):
            deliver_due()
    return start + dt.timedelta(minutes=minutes, seconds=1)


def test_only_a_reply_about_the_address_is_final_and_only_one_about_us_pauses_the_channel(mail_to, case):
    with MailServer(unknown=["0@example.org"]) as server:
        mail_to(server.port)
        for server.refusal, expected in REPLIES.items():
            with case(reply=server.refusal):
                letters(2)
                deliver_due()
                refused, following = Message.objects.order_by("pk")
                assert (refused.state, refused.is_bad_address, following.state) == expected


@pytest.mark.parametrize(("reply", "state"), [("554 5.2.252 SendAsDenied", "waiting"), ("552 5.3.4 Too big", "failed")])
def test_a_refusal_of_the_data_never_marks_the_address(mail_to, reply, state):
    letters(1)
    with MailServer(answers={"DATA": reply}) as server:
        mail_to(server.port)
        deliver_due()

    assert Message.objects.values_list("state", "is_bad_address").get() == (state, False)


def test_messages_outlast_an_outage_of_days_which_raises_an_alert_and_then_leave_at_once(mail_to):
    letters(1)
    with MailServer(answers={"RCPT": RELAY_DENIED}) as server:
        mail_to(server.port)
        deliver_due()
        assert wrong() == []
        end = deliver_for(hours=96, every=360)
        assert (Message.objects.get().state, wrong()) == ("waiting", ["mail_delivery"])
        [delivery] = [reading for reading in channels() if reading.is_wrong]
        with translation.override("en"):
            assert delivery.say().endswith("They stay in the queue and will be retried.")

        server.answers.clear()
        with time_machine.travel(end, tick=False):
            letters(1, key="new")
            assert deliver_due() == 2
    assert wrong() == []


def test_a_message_that_is_always_refused_while_others_leave_is_given_up_in_the_end(mail_to):
    letters(1)
    Message.objects.update(attempts=8)
    with MailServer(unknown=["0@example.org"], refusal="550 5.7.1 Rejected by policy") as server:
        mail_to(server.port)
        deliver_due()

    assert Message.objects.values_list("state", "is_bad_address").get() == ("failed", False)


def test_one_mistyped_address_raises_no_alert_however_often_it_is_tried(mail_to):
    for key in "abcdef":
        letters(1, key=key)
    with MailServer(unknown=["0@example.org"], refusal="550 Unrouteable address") as server:
        mail_to(server.port)
        deliver_for(hours=96, every=360)

    assert (set(Message.objects.values_list("state", "is_bad_address")), wrong()) == ({("failed", False)}, [])


def test_the_retries_of_several_mistyped_addresses_are_no_outage(mail_to):
    letters(6)
    with MailServer(unknown=[f"{n}@example.org" for n in (0, 2, 4)], refusal="550 Unrouteable address") as server:
        mail_to(server.port)
        assert deliver_due() == 3
        deliver_for(hours=3, every=60)

    assert wrong() == []


def test_the_channel_is_blamed_when_three_recipients_are_refused_and_cleared_by_one_success(mail_to):
    letters(4)
    with MailServer(answers={"RCPT": "550 Administrative prohibition"}) as server:
        mail_to(server.port)
        deliver_due()
        assert list(Message.objects.order_by("pk").values_list("attempts", flat=True)) == [1, 1, 1, 0]
        end, paused = deliver_for(hours=96, every=360), {}
        with time_machine.travel(end + dt.timedelta(hours=1), tick=False):
            assert (deliver_due(resting=paused), paused, wrong()) == (0, {}, ["mail_delivery"])

            server.answers.clear()
            letters(1, key="new")
            assert (deliver_due(), wrong()) == (5, [])


@pytest.mark.parametrize("answers", [{}, {"RCPT": "550 5.1.1 No such user"}], ids=["bounced", "refused"])
def test_an_alert_ends_a_day_after_the_last_failure(mail_to, answers):
    letters(5)
    with MailServer(answers=answers) as server:
        mail_to(server.port)
        deliver_due()
    for row in Message.objects.all():
        came_back(row.sent_as, "Returned: 5.1.1")

    for hours, expected in (23, ["mail_delivery"]), (25, []):
        with time_machine.travel(timezone.now() + dt.timedelta(hours=hours)):
            assert wrong() == expected


def test_a_code_that_the_server_will_not_relay_counts_as_one_that_nobody_gets(mail_to):
    letters(1, secret_until=timezone.now() + dt.timedelta(minutes=10))
    with MailServer(answers={"RCPT": RELAY_DENIED}) as server:
        mail_to(server.port)
        deliver_due()

    assert waiting().code_since


def test_a_wrong_sms_key_raises_an_alert_and_loses_no_message(use):
    text()
    with Provider(said("0", 35)) as provider:
        use(Melipayamak, provider)
        deliver_for(hours=96, every=360)

    assert (Message.objects.get().state, wrong()) == ("waiting", ["sms_delivery"])
    assert "sms_delivery" in [reading.name for reading in of_tables() if reading.is_wrong]


def test_five_messages_in_a_row_that_fail_for_good_raise_an_alert_until_one_leaves(use):
    with Provider(*[said("18", 35)] * 5, said("7362514839201746")) as provider:
        use(Melipayamak, provider)
        alerts = []
        for number in range(6):
            text(str(number))
            deliver_due()
            alerts.append(bool(wrong()))

    assert alerts == [False, False, False, False, True, False]


def test_five_messages_in_a_row_that_bounce_raise_an_alert():
    letters(5)
    deliver_due()
    alerts = []
    for row in Message.objects.all():
        came_back(row.sent_as, "Returned: 5.7.26; smtp; 550 5.7.26 This mail is not signed")
        alerts.append(wrong())

    assert alerts == [[], [], [], [], ["mail_delivery"]]


def test_without_a_gateway_sms_is_not_monitored(settings):
    settings.SMS_GATEWAY = ""

    assert [reading.name for reading in channels()] == ["mail_delivery"]


def test_the_headers_reach_the_server_unencoded(mail_to):
    """Mail providers ignore a List-Unsubscribe header that is encoded or folded inside the address."""
    url = f"https://portal.example/notices/follow/stop/{'a1_-' * 30}.{'B' * 43}/"
    letters(1, stop_url=url)
    with MailServer() as server:
        mail_to(server.port)
        deliver_due()

    head = server.letters[0][1].partition("\r\n\r\n")[0].replace(":\r\n ", ": ").replace(": \r\n ", ": ").split("\r\n")
    assert f"List-Unsubscribe: <{url}>" in head
    assert "List-Unsubscribe-Post: List-Unsubscribe=One-Click" in head
    assert "Auto-Submitted: auto-generated" in head


@pytest.mark.parametrize(
    ("stage", "reply", "state"),
    [
        (".", "554 5.7.1 Spam message rejected", "waiting"),
        (".", "451 4.7.1 Try again later", "waiting"),
        (".", "550 Message from this sender looks like spam", "waiting"),
        ("DATA", "451 4.3.0 Filter failed", "waiting"),
        ("MAIL", "552 Message size exceeds maximum permitted", "failed"),
        ("MAIL", "451 4.7.1 Greylisted", "waiting"),
        ("RCPT", "552 5.3.4 Message too big", "failed"),
    ],
)
def test_refused_notice_delays_only_itself(mail_to, stage, reply, state):
    letters(5)
    with MailServer() as server:
        server.next_answers[stage] = [reply] * 4
        mail_to(server.port)
        deliver_due()

    assert list(Message.objects.order_by("pk").values_list("state", flat=True)) == [state] * 4 + ["sent"]


@pytest.mark.parametrize("reply", ["554 5.2.252 SendAsDenied", "452 4.3.1 Disk full", "550 Daily quota exceeded"])
def test_server_fault_after_data_pauses(mail_to, reply):
    letters(2)
    with MailServer() as server:
        server.next_answers["."] = [reply]
        mail_to(server.port)
        assert deliver_due() == 0


def test_cancelling_logs_no_subject(client, staff):
    letters(1)
    Message.objects.update(subject="Sara Karimi", kind_name=min(kinds.readable_names()))
    client.force_login(staff)
    submit_form(client, "/en/admin/post/message/", {"action": "cancel", "_selected_action": [Message.objects.get().pk]})
    assert "Karimi" not in staff.logentry_set.get().object_repr


def test_staff_cancel_only_waiting_messages(client, staff):
    letters(2)
    Message.objects.filter(to="0@example.org").update(state="failed")
    letters(1, key="code", secret_until=timezone.now() + dt.timedelta(minutes=10))
    client.force_login(staff)
    rows = Message.objects.order_by("pk")
    selected = {"action": "cancel", "_selected_action": [row.pk for row in rows]}

    assert "1 message was cancelled." in submit_form(client, "/en/admin/post/message/", selected).text
    assert "Only waiting messages" in submit_form(client, "/en/admin/post/message/", selected).text
    deliver_due()

    assert list(rows.values_list("state", flat=True)) == ["failed", "dropped", "sent"]
    assert staff.logentry_set.get().object_id == str(rows[1].pk)
    assert is_owed(rows.get(state="dropped"))


def test_account_notice_cannot_be_cancelled(staff_client):
    letters(1)
    Message.objects.update(kind_name="accounts.notice")
    selected = {"action": "cancel", "_selected_action": Message.objects.get().pk}
    submit_form(staff_client, "/en/admin/post/message/", selected)
    assert Message.objects.get().state == "waiting"
