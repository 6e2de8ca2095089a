"""One person without email or SMS fills in only what is required, and gets a true public site."""

import datetime as dt

import pytest
from allauth.mfa.models import Authenticator
from django.test import Client

from accounts.models import User
from persian.jalali import today, year_of
from post.models import Message
from tests.actionplans.build_desk import PDF
from tests.members.build_firms import entity_id
from tests.support.newcomer import Newcomer

PLANS = {"Joint purchasing": "10", "Design training": "80", "Export fair": "90", "Shared brand": "20"}


@pytest.fixture
def owner(visit, no_messages, settings):
    settings.STAFF_SECOND_FACTOR = True
    user = User.objects.create_superuser("owner@example.org", full_name="Sara Karimi")
    Authenticator.objects.create(user=user, type=Authenticator.Type.TOTP, data={})
    browser = visit(language="en-GB")
    browser.sign_in(Client(), user)
    browser.page.goto("/en/admin/")
    return Newcomer(browser.page)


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
    for percent in PLANS.values():
        owner.dashboard("Record progress")
        owner.press("Start recording")
        owner.write("[name$=-percent] >> nth=0", percent)
        owner.write("[name$=-narrative] >> nth=0", "The work has begun.")
        owner.follow("Send", ".send")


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
    owner.write("#id_seats", "12")
    owner.tick("label:has([name=weekdays]) >> nth=0")
    owner.write("#id_first_on", (today() + dt.timedelta(days=14)).isoformat())
    owner.write("#id_count", "2")
    owner.write("#id_starts_at", "09:00")
    owner.write("#id_ends_at", "12:00")
    owner.press("Create draft")
    owner.dashboard("Announce")
    owner.press("Announce", "main")


def test_defaults_give_a_true_site(owner, visit):
    visitor, year_page = Newcomer(visit(language="en-GB").page), f"/en/progress/{year_of(today())}/"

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
    assert not Message.objects.exists()
