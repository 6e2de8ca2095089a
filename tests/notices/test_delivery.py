"""A notice's page counts from the outbox, and names the firms to phone."""

import datetime as dt
import smtplib

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from lxml import html

from members.models import Firm
from notices import services
from notices.domain.links import read_token
from notices.models import Notice, NoticeStop
from persian.jalali import today
from post import delivery
from post.models import Message
from tests.market import build_joint, build_needs
from tests.members import build_firms
from tests.notices import build_notices
from tests.support import build
from tests.support.forms import submit_form
from tests.support.surfaces import text_at

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")


@pytest.fixture
def firms():
    made = [build_firms.firm(name) for name in ("Arvand", "Karun")]
    for number, firm in enumerate(made):
        build_firms.representative(firm, build.user(email=f"{firm.name}@example.org", mobile=f"+98916000000{number}"))
    return made


@pytest.fixture
def shared_firms():
    person = build.user(email="both@example.org", language="en")
    return [build_firms.representative(build_firms.firm(name), person).firm for name in ("Arvand", "Karun")]


def queue_notice(**fields):
    notice = build_notices.notice(**fields)
    while services.untold().exists():
        services.write_letters()
    return notice


def read(client, notice):
    return html.fromstring(client.get(reverse("notices:notice", args=[notice.pk])).text)


def counts(client, notice):
    parts = read(client, notice).xpath("//header[@class='head']/p[@class='meta']/span[not(@class)]")
    return [" ".join(part.text_content().split()) for part in parts[1:]]


def to_phone(client, notice, heading="Not delivered"):
    return read(client, notice).xpath("//details[starts-with(summary, $heading)]//li/bdi/text()", heading=heading)


def bounce(address):
    delivery.came_back(Message.objects.get(to__iexact=address).sent_as, "Returned: 5.1.1; no such user")


def test_nothing_is_sent_while_the_server_is_down(desk, firms, monkeypatch):
    def refuse(_message):
        raise smtplib.SMTPServerDisconnected

    monkeypatch.setitem(delivery.SENDERS, "mail", refuse)
    notice = queue_notice()

    delivery.deliver_due()

    assert counts(desk, notice) == ["Waiting to be sent to 2 firms"]
    assert to_phone(desk, notice, "Not sent yet") == ["Arvand", "Karun"]


def test_message_in_transit_is_waiting(desk, firms):
    notice = queue_notice()

    delivery.claim(Message.objects.first())

    assert counts(desk, notice) == ["Waiting to be sent to 2 firms"]


def test_bounced_firm_is_named_with_its_number(desk, firms):
    notice = queue_notice(day=3)
    delivery.deliver_due()

    bounce("karun@example.org")

    assert counts(desk, notice) == ["Sent to 1 firm", "Failed for 1 firm"]
    assert to_phone(desk, notice) == ["Karun"]
    assert "tel:+989160000001" in read(desk, notice).xpath("//details//a/@href")


def test_one_of_a_firms_people_is_enough(desk, firms):
    build_firms.representative(firms[1], build.user(email="second@example.org"))
    notice = queue_notice()
    delivery.deliver_due()

    bounce("karun@example.org")

    assert counts(desk, notice) == ["Sent to 2 firms"]


def test_resolved_message_needs_no_call(desk, firms):
    notice = queue_notice()
    delivery.deliver_due()
    bounce("karun@example.org")

    delivery.close(Message.objects.get(state="failed"))

    assert counts(desk, notice) == ["Sent to 1 firm", "Resolved by staff for 1 firm"]
    assert to_phone(desk, notice) == []


@pytest.mark.parametrize("at_a_time", [1, 200])
def test_one_message_stands_for_two_firms(desk, shared_firms, monkeypatch, at_a_time):
    monkeypatch.setattr(services, "AT_A_TIME", at_a_time)
    notice = queue_notice()

    assert delivery.deliver_due() == 1
    assert counts(desk, notice) == ["Sent to 2 firms"]

    bounce("both@example.org")

    assert to_phone(desk, notice) == ["Arvand", "Karun"]


def test_unsubscribing_is_no_failure_for_either_firm(desk, shared_firms):
    notice = queue_notice()

    Client().post(Message.objects.get().stop_url)
    delivery.deliver_due()

    assert counts(desk, notice) == ["No message was sent."]
    assert to_phone(desk, notice) == []


@pytest.mark.parametrize("at_a_time", [1, 200])
def test_her_unsubscribing_stands_for_both_firms(client, shared_firms, monkeypatch, at_a_time):
    monkeypatch.setattr(services, "AT_A_TIME", at_a_time)
    queue_notice()
    delivery.deliver_due()
    url = Message.objects.get().stop_url
    assert "Karun will stop" in text_at(client, url)

    client.post(url, {"List-Unsubscribe": "One-Click"})
    queue_notice()

    assert Message.objects.count() == 1
    assert "Karun no longer" in text_at(client, url)

    submit_form(client, url, button="Resubscribe")

    assert not NoticeStop.objects.exists()


def test_notices_page_unsubscribes_both_firms(client, shared_firms):
    notice = queue_notice()
    page = client.get(reverse("notices:read", args=[read_token(notice, shared_firms[0])]))

    client.post(html.fromstring(page.text).xpath("//main//a[contains(@href, '/stop/')]/@href")[0])

    assert NoticeStop.objects.count() == 2


def test_colleague_unsubscribes_one_firm(desk, shared_firms):
    build_firms.representative(shared_firms[0], build.user(email="one@example.org", language="en"))
    notice = queue_notice()

    Client().post(Message.objects.get(to="one@example.org").stop_url)
    delivery.deliver_due()

    assert NoticeStop.objects.get().firm == shared_firms[0]
    assert to_phone(desk, notice) == ["Karun"]


def test_suspension_leaves_her_other_firm_to_phone(desk, shared_firms):
    notice = queue_notice()

    Firm.objects.filter(pk=shared_firms[0].pk).update(state=Firm.State.SUSPENDED)
    delivery.deliver_due()

    assert counts(desk, notice) == ["Failed for 1 firm"]
    assert to_phone(desk, notice) == ["Karun"]


def test_invitation_that_never_left_has_failed(desk, firms, time_machine):
    notice = queue_notice(day=0, ends_at=dt.time(11))

    time_machine.move_to(timezone.now() + dt.timedelta(hours=4))
    delivery.deliver_due()

    assert counts(desk, notice) == ["Failed for 2 firms"]
    assert to_phone(desk, notice) == []


def test_correction_is_counted_anew(desk, firms):
    notice = queue_notice(day=3)
    delivery.deliver_due()

    submit_form(desk, reverse("notices:correct", args=[notice.pk]), {"place": "Abadan"})

    assert counts(desk, notice) == ["Waiting to be sent to 2 firms", "after the last correction"]


def test_undelivered_cancellation_names_the_firm(desk, firms):
    notice = queue_notice(day=3)
    delivery.deliver_due()
    submit_form(desk, reverse("notices:notice", args=[notice.pk]), {"why": "Dust storm"})
    delivery.deliver_due()

    delivery.came_back(Message.objects.first().sent_as, "Returned: 5.1.1")

    assert counts(desk, notice) == ["Sent to 1 firm", "Failed for 1 firm", "about the cancellation"]
    assert to_phone(desk, notice) == ["Karun"]


def test_cancelled_before_it_left(desk, firms):
    notice = queue_notice(day=3)

    submit_form(desk, reverse("notices:notice", args=[notice.pk]), {"why": "Dust storm"})

    assert counts(desk, notice) == ["No message was sent."]


def test_merged_firm_is_phoned_under_its_new_name(desk, firms):
    notice = queue_notice()
    delivery.deliver_due()
    bounce("karun@example.org")

    Firm.objects.filter(pk=firms[1].pk).update(state=Firm.State.MERGED, merged_into=build_firms.firm("Zagros"))

    assert to_phone(desk, notice) == ["Zagros"]


def test_other_senders_see_no_names(client, firms):
    agent = build.user()
    notice = queue_notice(by=agent, institution=build_needs.buyer(agent))
    client.force_login(agent)

    assert counts(client, notice) == ["Waiting to be sent to 2 firms"]
    assert "Karun" not in read(client, notice).text_content()


def test_nothing_is_sent_without_channels(desk, firms, no_messages):
    queue_notice()

    assert counts(desk, Notice.objects.get()) == ["No message was sent."]


def test_joint_purchase_counts_its_messages(desk, firms):
    network = build_joint.network(*firms)
    notice = queue_notice(from_network=network, to_network=network, unit="laptop", last_day=today())

    page = desk.get(reverse("notices:buying", args=[notice.pk])).text

    assert "Waiting to be sent to 2 firms" in page
    assert "have been invited" not in page
