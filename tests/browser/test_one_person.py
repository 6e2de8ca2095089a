"""One person without email or SMS fills in only what is required, and gets a true public site."""

import datetime as dt
import time

import pytest
from allauth.mfa.totp.internal.auth import format_hotp_value, hotp_value
from django.contrib.auth.hashers import make_password

from accounts.models import User
from members.models import Firm
from ops.setup.finish import make_administrator
from persian.jalali import today, year_of
from post.models import Message
from tests.actionplans.build_desk import PDF
from tests.browser.conftest import Contexts
from tests.members.build_firms import entity_id
from tests.support.build import PASSWORD
from tests.support.newcomer import Newcomer
from tests.support.production import ProductionPortal
from trainings.models import Enrolment

PLANS = {"Joint purchasing": "10", "Design training": "80", "Export fair": "90", "Shared brand": "20"}


@pytest.fixture
def contexts(chromium, tmp_path, monkeypatch):
    monkeypatch.delenv("STAFF_SECOND_FACTOR")  # production's default applies
    portal = ProductionPortal(tmp_path).start()
    yield Contexts(chromium, portal.url(""))
    portal.stop()


@pytest.fixture
def newcomer(visit):
    return lambda: Newcomer(visit(language="en-GB", once=True, ignore_https_errors=True).page)


def press_enter(person):
    with person.page.expect_navigation():
        person.page.keyboard.press("Enter")


def sign_in_first(owner):
    """With the account that setup creates."""
    make_administrator(name="Sara Karimi", address="owner@example.org", password=make_password(PASSWORD))
    owner.page.goto("/en/admin/")
    owner.write("#id_login", "owner@example.org")
    owner.write("#id_password", PASSWORD)
    press_enter(owner)
    owner.press("Set up an app")
    secret = owner.page.inner_text("code.key")
    owner.write("#id_code", format_hotp_value(hotp_value(secret, int(time.time()) // 30)))
    owner.press("Confirm")
    owner.press("Go to the admin")
    owner.forms = 0


def publish_plans(owner):
    owner.press("Name the cluster")
    owner.write("#id_name", "Fars Carpet Cluster")
    owner.write("#id_province", "Fars")
    owner.save()
    owner.press("Add a plan")
    for place, title in enumerate(PLANS, 1):
        owner.write("#plan-form [name$=title] >> nth=0", title)
        owner.save(is_last=place == len(PLANS))
    owner.way("Already approved on paper")
    owner.write("#id_decided_on", (today() - dt.timedelta(days=1)).isoformat())
    owner.write("#id_number", "12/345")
    owner.give("minutes.pdf", PDF)
    owner.press("Record the decision")


def report_progress(owner):
    owner.dashboard("Record progress")
    for place, percent in enumerate(PLANS.values()):
        owner.write(f"[name$=-percent] >> nth={place}", percent)
        owner.write(f"[name$=-narrative] >> nth={place}", "The work has begun.")
    owner.follow("Save", ".send")


def apply_online(applicant):
    applicant.read("/en/")
    applicant.press("Join the cluster")
    applicant.write("#id_contact", "07132220000")
    applicant.press("Start")
    applicant.write("#id_national_id", entity_id(7))
    applicant.write("#id_name", "Shiraz Looms")
    applicant.follow("Save and continue", ".reg__buttons")
    applicant.tick("label:has([name=size][value=micro])")
    applicant.write("#id_city", "Shiraz")
    applicant.write("#id_contact_person", "Reza Ahmadi")
    for words in ("Save and continue", "continue", "Save and continue", "Send"):
        applicant.follow(words, ".reg__buttons")


def announce_course(owner):
    owner.dashboard("Add a course")
    owner.write("#id_title", "Natural dyes")
    owner.write("#id_summary", "How to dye wool with plants.")
    owner.write("#id_provider", "Crafts House")
    owner.page.select_option("#id_kind", index=1)
    owner.write("#id_place", "Town hall")
    owner.write("#id_seats", "1")
    owner.tick("label:has([name=weekdays]) >> nth=0")
    owner.write("#id_first_on", (today() + dt.timedelta(days=14)).isoformat())
    owner.write("#id_count", "2")
    owner.write("#id_starts_at", "09:00")
    owner.write("#id_ends_at", "12:00")
    owner.press("Create draft")
    owner.dashboard("Announce")
    owner.press("Announce", "main")


def create_account(owner):
    owner.menu("Members", "All members")
    owner.follow("Shiraz Looms", "main")
    owner.press("Create an account")
    owner.write("#id_contact", "09171110000")
    owner.press("Create a member’s account", "main")
    owner.press("Show the link")
    return owner.page.input_value("#invitation-link")


def activate_and_return(member, link):
    member.read(link)
    member.press("Activate my account")
    member.write("#id_password1", PASSWORD)
    member.write("#id_password2", PASSWORD)
    press_enter(member)
    member.press("Profile", ".tabs")
    member.press("Sign out")
    member.read("/en/accounts/")
    member.write("#id_login", "09171110000")
    member.write("#id_password", PASSWORD)
    press_enter(member)


def change_phone(member):
    member.press("Profile", ".tabs")
    member.follow("Description, logo and capabilities", "main")
    member.write("#id_contact_phone", "07132229999")
    member.save()


def enrol_employees(member):
    """The course has one place, so the second waits."""
    member.read("/en/accounts/")
    member.follow("Natural dyes", "main")
    for name in ("Mina Amini", "Omid Naderi"):
        member.write("[name=row-1-full_name]", name)
        member.press("Enrol", "main")


def confirm_freed_place(owner):
    owner.press("Dashboard", "#nav-sidebar")
    owner.follow("offered place to confirm", "main")
    owner.follow("Natural dyes", "main")
    owner.tick("summary[aria-label='Actions: Omid Naderi']")
    owner.press("Confirm the place")


def places():
    return dict(Enrolment.objects.values_list("learner__full_name", "state"))


def test_defaults_give_a_true_site(newcomer):
    owner, visitor, year_page = newcomer(), newcomer(), f"/en/progress/{year_of(today())}/"

    sign_in_first(owner)
    assert {cookie["secure"] for cookie in owner.page.context.cookies()} == {True}
    publish_plans(owner)
    assert owner.forms == 6
    page = visitor.read(year_page)
    assert [title for title in PLANS if title in page] == list(PLANS)
    assert "Behind schedule" not in page

    report_progress(owner)
    for url in ("/en/", year_page):
        page = visitor.read(url)
        assert "50.0% reported" in page
        assert "not verified" in page.lower()

    apply_online(visitor)
    owner.menu("Members", "Applications")
    owner.follow("Shiraz Looms", "main")
    assert "Contact not verified" in owner.page.inner_text("main")
    owner.press("Confirm the details and approve")
    assert "Shiraz Looms" in visitor.read("/en/members/")

    announce_course(owner)
    assert "Natural dyes" in visitor.read("/en/trainings/")
    assert User.objects.count() == 1
    assert list(Message.objects.values_list("to", flat=True)) == ["owner@example.org"]  # about the second factor

    owner.dashboard("Add the number")
    owner.write("#id_office_phone", "07132221111")
    owner.save()
    assert "07132221111" in visitor.read("/en/contact/").replace(" ", "")

    member = newcomer()
    activate_and_return(member, create_account(owner))
    change_phone(member)
    assert Firm.objects.get().contact_phone == "07132229999"
    enrol_employees(member)
    assert places() == {"Mina Amini": "confirmed", "Omid Naderi": "waiting"}
    member.press("Give up the place")
    confirm_freed_place(owner)
    assert places() == {"Mina Amini": "withdrawn", "Omid Naderi": "confirmed"}
