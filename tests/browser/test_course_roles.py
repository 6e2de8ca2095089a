"""Organiser, firm, teacher and learner follow links from an announcement to a corrected result and its certificate."""

import datetime as dt
import re

import pytest
from django.core.management import call_command
from django.db.models import F
from django.test import Client
from django.urls import reverse

from post.models import Message
from tests.browser.counting import Hand
from tests.members import build_firms
from tests.support import build
from tests.trainings.course_forms import day
from trainings.models import Certificate, Course, CourseSession, SessionAttendance

pytestmark = pytest.mark.release
TITLE, SARA, TEACHER = "Network security", "sara@example.org", "teacher@example.org"


def link_to(contact, part):
    """The newest such link that this person was sent, in English."""
    body = Message.objects.filter(to=contact, body__contains=part).latest("pk").body
    return "/en" + re.search(rf"{part}\S+", body)[0]


def announce(organiser):
    organiser.press("Add course")
    for name, text in {"title": TITLE, "summary": "Backups", "place": "Hall 2", "seats": "8"}.items():
        organiser.write(f"#id_{name}", text)
    organiser.choose("#id_provider", "Academy")
    organiser.choose("#id_kind", "other")
    organiser.tick(".week label:has-text('Sun')")
    for name, text in {"first_on": str(day(7)), "count": "8", "starts_at": "16:00", "ends_at": "19:00"}.items():
        organiser.write(f"#id_{name}", text)
    organiser.page.get_by_text("8 sessions · 24 hours").wait_for()
    for button in ("Create draft", "Announce course", "Announce"):
        organiser.press(button)


def send_staff(firm):
    firm.page.locator("main a[href*='/desk/'][href*='/trainings/course-']").first.click()
    for name, text in {"1-full_name": "Sara Karimi", "1-contact": SARA, "2-full_name": "Ali Bavi"}.items():
        firm.write(f"#id_row-{name}", text)
    for button in ("Enrol", "Give up the place", "Undo the withdrawal"):
        firm.press(button, within="main")


def take_attendance(page):
    for session in range(8):
        page.locator(".object-tools summary").first.click()
        with page.expect_navigation():
            page.locator(".object-tools li a").nth(session).click()
        if session < 3:
            page.locator(".who", has_text="Sara").locator("[value=a]").click()
        page.get_by_role("button", name="Mark the rest present").click()
        page.get_by_text("saved", exact=True).nth(1).wait_for()


def test_from_announcement_to_corrected_certificate(visit, facilitator, firm_a, look_over, empty_cache):
    def arrive(url, user=None, width=1280):
        browser = visit(width)
        if user:
            browser.sign_in(Client(), user)
        browser.page.goto(url)
        return Hand(browser.page)

    build.cluster()
    build.institution("academy", "آموزشگاه", name_en="Academy")
    member = build_firms.firm()
    build_firms.representative(member, firm_a)
    organiser = arrive("/en/admin/trainings/course/", facilitator)
    announce(organiser)
    assert organiser.count == 15

    send_staff(arrive("/en" + reverse("accounts:home"), firm_a))
    learner = arrive(link_to(SARA, "/trainings/invited/"), width=360)
    learner.press("", within="main form")
    organiser.press("Attendance")
    organiser.tick("a[href='#contact']")
    organiser.write("#id_contact_teacher_contact", TEACHER)
    organiser.press("Add the teacher’s contact")
    organiser.press("Send by email")

    weeks = dt.timedelta(weeks=10)
    CourseSession.objects.update(day=F("day") - weeks)
    Course.objects.update(**{name: F(name) - weeks for name in ("opens_on", "closes_on", "starts_on", "ends_on")})
    teacher = arrive(link_to(TEACHER, "/trainings/teacher/"), width=360).page
    take_attendance(teacher)
    look_over(teacher.evaluate("location.pathname").removeprefix("/en"))
    assert SessionAttendance.objects.filter(by_teacher=True).count() == 16

    organiser.press("People")
    organiser.press("End course")
    assert "Sara Karimi: 5 of 8 sessions" in organiser.page.inner_text("main")
    for button in ("End with these results", "Issue certificates", "Issue 1 certificate", "Attendance"):
        organiser.press(button)
    call_command("worker", "--once")
    assert Message.objects.get(key__contains="/not_completed/").to == SARA
    learner.page.goto(link_to(SARA, "/trainings/mine/"))
    assert "5 of 8 sessions" in learner.page.inner_text("main")

    organiser.press("Sara Karimi")
    look_over(organiser.page.evaluate("location.pathname").removeprefix("/en"), user=facilitator)
    organiser.tick("#id_attended_0")
    organiser.write("#id_why", "She signed the paper sheet.")
    organiser.press("Correct the result")
    learner.page.reload()
    learner.press("Your certificate")
    assert "Sara Karimi" in learner.page.inner_text("main")
    assert Certificate.objects.valid().count() == 2
