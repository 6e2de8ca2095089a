"""A council member or a firm's contact who has no account can be erased, also from earlier versions."""

import datetime as dt

import pytest
from django.apps import apps

from core.admin.record_parts import admin_url
from council import services
from council.domain.minutes.check import faults
from council.models import Meeting, Seat
from members.models import Firm, RegistrationDraft
from members.services.staff_entry import invite_usable_contact
from notices.services import write_letters
from persian.jalali import today
from post.models import Message
from reach.models import Visit
from tests.council.build_council import held_meeting
from tests.members import build_firms
from tests.notices import build_notices
from tests.simulation.browser import Browser, words_of
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
NAME = "Mahtab Azimi"
EMAIL = "mahtab@example.org"
MOBILE = "+989121112233"
OFFICE = "office@example.org"


@pytest.fixture
def clerk(staff):
    return Browser(staff, lambda: None)


def find_tables(*words):
    rows = {model._meta.label: str(list(model._base_manager.values_list())) for model in apps.get_models()}
    return {label for label, text in rows.items() if any(word in text for word in words)}


def open_erasure(clerk, row):
    page = clerk.open(admin_url(row))
    return clerk.open(next(link for link in page.links if "/erase" in link))


def tick(page, *words):
    boxes = page.tree.xpath("//input[@name='details']")
    ticked = [box.get("value") for box in boxes if any(word in words_of(box.getparent()) for word in words)]
    return page.form("details").submit({"details": ticked}, twice=True)


def call_meeting():
    meeting = services.add_meeting(held_on=today() + dt.timedelta(days=7))
    Meeting.objects.filter(pk=meeting.pk).update(place="Hall", starts_at=dt.time(10))
    build.agenda_item(meeting)
    services.move_meeting(meeting=meeting, state="called", by=None)


def test_council_member_is_erased(clerk):
    build.rule()
    build.seat(NAME, email=EMAIL, valid_from=dt.date(2020, 1, 1), valid_to=dt.date(2021, 1, 1))
    seat = build.seat(NAME, email=EMAIL)
    services.move_meeting(meeting=held_meeting([seat]), state="confirmed", by=None)
    call_meeting()
    seat.email = ""
    seat.mobile = MOBILE
    seat.save()

    open_erasure(clerk, seat).form("details").submit(twice=True).accepted()

    assert find_tables(EMAIL, MOBILE) == set()
    assert Message.objects.get().state == "dropped"
    assert Seat.objects.get(pk=seat.pk).person == NAME
    assert faults() == []


def test_other_members_keep_their_details(clerk):
    seat = build.seat(NAME, email=OFFICE)
    other = build.seat(NAME, email=OFFICE, mobile=MOBILE, namesake=1)
    call_meeting()

    open_erasure(clerk, seat).form("details").submit().accepted()

    assert list(Seat.history.filter(id=other.pk).values_list("email", "mobile")) == [(OFFICE, MOBILE)]
    assert Message.objects.filter(to=OFFICE).exclude(body="").exists()


def test_seat_with_an_account_is_referred(clerk):
    page = open_erasure(clerk, build.seat(NAME, email=EMAIL, user=build.user(NAME)))

    assert "erased with the account" in page.text


def test_former_contact_is_erased(clerk, staff):
    firm = build_firms.firm(contact_person=NAME, contact_email=EMAIL, contact_phone=MOBILE, public_phone=MOBILE)
    build_firms.firm(state="merged", merged_into=firm, contact_person=NAME)
    RegistrationDraft.objects.create(firm=firm, contact=EMAIL, payload={"contacts": {"contact_person": [NAME]}})
    Visit.objects.create(firm=firm, visited_on=today(), visited_by=staff, note=f"Met {NAME}, 09121112233")
    invite_usable_contact(firm=firm, by=staff)
    build_notices.notice()
    write_letters()
    firm.contact_person = "Reza Nouri"
    firm.contact_email = OFFICE
    firm.save()

    tick(open_erasure(clerk, firm), NAME, EMAIL, "2233").accepted()

    assert find_tables(NAME, EMAIL, "9121112233") == set()
    assert Firm.objects.values_list("contact_person", "contact_email").get(pk=firm.pk) == ("Reza Nouri", OFFICE)


def test_greeting_at_the_firms_address_is_erased(clerk):
    firm = build_firms.firm(contact_person=NAME, contact_email=OFFICE)
    build_notices.notice()
    write_letters()

    tick(open_erasure(clerk, firm), NAME).accepted()

    assert find_tables(NAME) == set()
    assert Message.objects.get().to == OFFICE


def test_accounts_address_is_not_offered(clerk):
    firm = build_firms.firm(contact_person=NAME, contact_email=EMAIL)
    build_firms.representative(firm, build.user(email=EMAIL))

    assert EMAIL not in open_erasure(clerk, firm).text


def test_nothing_is_ticked_for_a_firm(clerk):
    page = open_erasure(clerk, build_firms.firm(contact_person=NAME)).form("details").submit()

    assert "Tick at least one." in page.text
