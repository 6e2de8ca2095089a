"""Once a year: the letter, the link that confirms with one button, and the mark."""

import datetime as dt
import re

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from accounts.domain.links import Refusal
from accounts.registries.waiting import items_for
from filing.data_checks import open_findings
from filing.models import StateChange
from members.domain.confirmation_links import confirmation_token
from members.models import DirectoryEntry, Firm
from members.services.confirmation import confirm_firm
from members.services.directory import rebuild_directory
from members.views.directory import confirming
from persian.jalali import today
from post.models import Message
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
YEAR = dt.timedelta(days=365)


def days(number):
    return dt.timedelta(days=number)


def firm_until(number, **fields):
    """A firm whose term ends in so many days (or ended, below zero), with one representative."""
    firm = build_firms.firm("شبکه کارون", confirmed_until=today() + days(number), **fields)
    person = build.user("مینا ناظری", email="mina@firm.example", mobile=None)
    build_firms.representative(firm, person)
    return firm, person


def letters():
    confirming.ask_for_confirmations()
    return list(Message.objects.order_by("pk"))


def link_in(message):
    return re.search(r"https://portal\.example(/\S+)", message.body)[1]


def on_day(monkeypatch, number):
    """The clock of this room goes by days."""
    day = today() + days(number)
    for module in ("members.views.directory.confirming", "members.services.confirmation", "members.services.directory"):
        monkeypatch.setattr(f"{module}.today", lambda: day)


# The letter --------------------------------------------------------------------
@pytest.mark.parametrize(("left", "number"), [(31, 0), (30, 1), (0, 1), (-1, 1), (-59, 1), (-60, 0)])
def test_the_letter_goes_out_from_thirty_days_before_the_end_to_sixty_after_it(left, number):
    firm_until(left)

    assert len(letters()) == number


def test_the_letter_names_the_firm_the_day_and_the_link_and_is_written_once():
    _firm, _person = firm_until(10)

    [letter] = letters()
    letters()

    assert (letter.channel, letter.to, letter.subject) == (
        "mail", "mina@firm.example", "آیا مشخصات شبکه کارون هنوز درست است؟",
    )  # fmt: skip
    assert "مینا ناظری" in letter.body
    assert "/members/confirm/" in link_in(letter)
    assert Message.objects.count() == 1


def test_every_thirty_days_there_is_one_newer_letter_not_all_that_were_missed(monkeypatch):
    """The term ends in thirty days; a clock that stood still sends one. After the third letter reviewers ring."""
    firm_until(30)
    letters()

    for number, whole in ((29, 1), (30, 2), (31, 2), (65, 3), (89, 3), (90, 3), (200, 3)):
        on_day(monkeypatch, number)
        assert (number, len(letters())) == (number, whole)


@pytest.mark.parametrize(("left", "count"), [(-59, 0), (-60, 1), (-180, 1), (-181, 0)])
def test_who_did_not_answer_three_letters_is_rung(client, staff, left, count):
    firm, person = firm_until(left, contact_phone="06133330000")
    client.force_login(staff)

    page = client.get(reverse("admin:members_review_queue"))
    waits = [item.count for item in items_for(staff) if item.url.endswith("#h-to_ring")]

    assert (waits, list(page.context["to_ring"])) == ([count], [firm] * count)
    assert ("۰۶۱۳۳۳۳۰۰۰۰" in page.text, person.email in page.text) == (bool(count), bool(count))


def test_who_has_no_mail_address_is_sent_a_short_message():
    firm = build_firms.firm(confirmed_until=today())
    build_firms.representative(firm, build.user(email=None, mobile="+989121234567"))

    [letter] = letters()

    assert (letter.channel, letter.to, letter.subject) == ("sms", "+989121234567", "")


@pytest.mark.parametrize("gone", ["left", "inactive", "suspended"])
def test_nobody_else_is_written_to(gone):
    firm, person = firm_until(5)
    if gone == "left":
        person.representations.update(left_at=timezone.now())
    if gone == "inactive":
        type(person).objects.filter(pk=person.pk).update(is_active=False)
    if gone == "suspended":
        Firm.objects.filter(pk=firm.pk).update(state=Firm.State.SUSPENDED)

    assert letters() == []


def test_what_was_written_costs_three_queries_for_any_number_of_firms(django_assert_num_queries):
    for _number in range(3):
        build_firms.representative(build_firms.firm(confirmed_until=today()))
    letters()

    with django_assert_num_queries(3):
        confirming.ask_for_confirmations()


# The link ----------------------------------------------------------------------
def test_the_link_shows_the_profile_and_one_button_confirms_for_a_year(client):
    firm, person = firm_until(10, about="نصب شبکه")
    address = link_in(letters()[0])

    page = client.get(address)
    firm.refresh_from_db()
    assert (page.status_code, "نصب شبکه" in page.text, firm.confirmed_until) == (200, True, today() + days(10))

    assert client.post(address).headers["Location"] == address
    firm.refresh_from_db()
    assert firm.confirmed_until == today() + YEAR
    line = StateChange.objects.get(model="members.firm")
    assert (line.by, line.new) == (person, "confirmed")


def test_a_used_link_says_until_when_it_is_confirmed_and_does_nothing(client):
    firm, _person = firm_until(10)
    address = link_in(letters()[0])
    client.post(address)

    for answer in (client.get(address), client.post(address)):
        assert answer.status_code == 200
        assert "تأیید شد. اقدام دیگری لازم نیست" in answer.text
        assert '<form method="post"' not in answer.text
    firm.refresh_from_db()
    assert firm.row_version == 1


def test_a_link_older_than_thirty_days_is_refused(client):
    firm, person = firm_until(10)
    with time_machine.travel(timezone.now() - days(31)):
        token = confirmation_token(firm, person)

    for answer in (client.get(f"/members/confirm/{token}/"), client.post(f"/members/confirm/{token}/")):
        assert (answer.status_code, answer.context["reason"]) == (410, Refusal.EXPIRED.label)
    firm.refresh_from_db()
    assert firm.confirmed_until == today() + days(10)


@pytest.mark.parametrize(
    "change", [lambda token: "9" + token, lambda token: token[:-1], lambda _token: "x", lambda _token: "1-1-1"]
)
def test_a_forged_link_is_not_found(client, change):
    firm, person = firm_until(10)

    answer = client.post(f"/members/confirm/{change(confirmation_token(firm, person))}/")

    assert (answer.status_code, answer.context["reason"]) == (404, Refusal.INVALID.label)
    firm.refresh_from_db()
    assert firm.confirmed_until == today() + days(10)


def test_who_acts_for_the_firm_no_longer_cannot_confirm(client):
    firm, person = firm_until(10)
    address = link_in(letters()[0])
    person.representations.update(left_at=timezone.now())

    assert client.post(address).status_code == 403
    firm.refresh_from_db()
    assert firm.confirmed_until == today() + days(10)


def test_a_firm_that_was_suspended_meanwhile_is_told_so(client):
    firm, _person = firm_until(10)
    address = link_in(letters()[0])
    Firm.objects.filter(pk=firm.pk).update(state=Firm.State.SUSPENDED)

    assert "فقط مشخصات بنگاه فعال قابل تأیید است" in client.post(address).text


def test_the_page_of_a_link_is_kept_by_nobody(client):
    _firm, _person = firm_until(10)

    answer = client.get(link_in(letters()[0]))

    assert "no-store" in answer.headers["Cache-Control"]
    assert '<meta name="robots" content="noindex">' in answer.text


def test_contact_without_account_can_confirm(client):
    firm = build_firms.firm(confirmed_until=today(), contact_email="shop@example.org", language="en")
    letters()
    [letter] = letters()
    assert letter.to == "shop@example.org"

    submit_form(client, link_in(letter), button="Yes, it is correct")

    firm.refresh_from_db()
    assert firm.confirmed_until == today() + YEAR


def test_replaced_contact_cannot_confirm(client):
    build_firms.firm(confirmed_until=today(), contact_email="shop@example.org")
    [letter] = letters()
    Firm.objects.update(contact_email="new@example.org")

    assert client.post(link_in(letter)).status_code == 403


# The mark ------------------------------------------------------------------------
def test_unconfirmed_member_stays_listed(monkeypatch):
    firm, person = firm_until(0)
    for number, is_stale in ((0, False), (1, True), (181, True), (900, True)):
        on_day(monkeypatch, number)
        confirming.publish_what_expired()
        assert DirectoryEntry.objects.get().is_stale == is_stale
        assert rebuild_directory() == 1

    confirm_firm(firm=firm, by=person)

    assert not DirectoryEntry.objects.get().is_stale


def test_hidden_member_awaits_review(staff):
    firm, _person = firm_until(-181)
    build_firms.firm(confirmed_until=firm.confirmed_until, is_listed=False)
    confirming.publish_what_expired()
    assert rebuild_directory() == 0
    [finding] = open_findings("members.unlisted")
    assert firm.name in finding.problem

    confirm_firm(firm=firm, by=staff)

    assert DirectoryEntry.objects.get().firm == firm
    assert open_findings("members.unlisted") == []


def test_a_run_without_anything_to_mark_takes_one_query(django_assert_num_queries, monkeypatch):
    for _number in range(3):
        firm_until(0) if not Firm.objects.exists() else build_firms.firm(confirmed_until=today())
    on_day(monkeypatch, 1)
    confirming.publish_what_expired()

    with django_assert_num_queries(1):
        confirming.publish_what_expired()


def test_the_clock_runs_both_jobs():
    firm, _person = firm_until(-1)
    DirectoryEntry.objects.update(is_stale=False)

    call_command("tick")

    assert DirectoryEntry.objects.get(pk=firm.pk).is_stale
    assert Message.objects.filter(key__startswith=f"firm-confirmation/{firm.pk}/").count() == 1


def test_confirming_twice_on_one_day_is_one_event():
    firm, person = firm_until(10)

    confirm_firm(firm=firm, by=person)
    confirm_firm(firm=firm, by=person)

    assert StateChange.objects.filter(model="members.firm").count() == 1


@pytest.mark.parametrize("state", [state for state in Firm.State if state != Firm.State.ACTIVE])
def test_only_an_active_firm_is_confirmed(state):
    firm = build_firms.firm(state=state)

    with pytest.raises(ValidationError):
        confirm_firm(firm=firm, by=build.user())
