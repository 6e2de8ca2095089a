"""A firm names a colleague, who takes the place by the letter; the course is moved, and everybody is told."""

import re

import pytest
from django.test import Client
from playwright.sync_api import expect

from post.models import Message
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings as make
from tests.trainings.course_forms import day
from trainings.models import Enrolment
from trainings.services.places import enrol

pytestmark = pytest.mark.release


def link_of(message, number=0):
    return re.findall(r"https://portal.example(/\S+)", message.body)[number]


def test_a_colleague_takes_the_place_by_the_letter(visit, firm_a, axe, no_horizontal_scroll):
    build.cluster()
    firm, course = build_firms.firm(), make.course(title="شبکه")
    build_firms.representative(firm, firm_a)
    desk = visit(width=360)
    desk.sign_in(Client(), firm_a)
    desk.page.goto(f"/members/desk/{firm.tracking_code}/trainings/{course.slug}/")
    desk.page.fill("#id_row-1-full_name", "سارا کریمی")
    desk.page.fill("#id_row-1-contact", "sara@example.org")
    desk.page.click("#enrol button")
    assert "هنوز تأیید نکرده‌اند" in desk.page.inner_text("main")
    assert axe(desk.page) == []
    no_horizontal_scroll(desk.page)

    colleague = visit(width=360).page
    colleague.goto(link_of(Message.objects.get(to="sara@example.org")))
    assert axe(colleague) == []
    no_horizontal_scroll(colleague)
    colleague.click("main form button")

    assert colleague.inner_text("h1") == "ثبت‌نام شما قطعی شد"
    assert Enrolment.objects.get().firm == firm


def test_staff_move_a_session_and_tell_those_enrolled(visit, facilitator, axe, no_horizontal_scroll):
    build.cluster()
    course = make.course(title="شبکه", days=(7, 8))
    for _person in range(2):
        enrol(course=course, learner=make.learner(), door="public")
    desk = visit()
    desk.sign_in(Client(), facilitator)
    course.sessions.filter(day=day(8)).update(day=day(9))
    desk.page.goto(f"/admin/trainings/course/{course.pk}/desk/")
    assert axe(desk.page) == []
    no_horizontal_scroll(desk.page)

    desk.page.click("button[value=tell]")

    expect(desk.page.locator("body")).to_contain_text("۲ پیام در صف ارسال قرار گرفت.")
    assert desk.page.locator("button[value=tell]").count() == 0
    assert Message.objects.filter(key__contains="/changed/").count() == 2
