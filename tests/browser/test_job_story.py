"""An internship from end to end: posted on a telephone, told to who learnt what is asked for, applied for, filled."""

import re

import pytest
from django.core.management import call_command
from django.test import Client

from actionplans.models import Indicator
from actionplans.registries.measures import with_live
from post.models import Message
from tests.browser.buttons import press
from tests.members import build_firms
from tests.support import build
from tests.support.outbox import code_in
from tests.trainings import build_jobs
from trainings.domain.links import learner_token
from trainings.models import Learner, Vacancy
from trainings.services.hires import publish_hires

pytestmark = pytest.mark.release
WRITER = "sara@example.org"


@pytest.fixture
def as_person(visit):
    """``as_person(user)``: that person's telephone without script: every step works so."""

    def page_of(user=None):
        browser = visit(360, 1600, script=False)
        if user:
            browser.sign_in(Client(), user)
        return browser.page

    return page_of


def letter(kind, to):
    return Message.objects.get(key__startswith=f"{kind}/", to=to)


def path_in(message, part):
    return re.search(rf"https?://[^/\s]+(\S*/jobs/{part}\S*)", message.body)[1]


def test_an_internship_is_filled_by_somebody_from_a_course_and_the_plan_counts_it(as_person, groups, look_over):
    build.cluster()
    web = build_firms.capability()
    owner = build.user("کریم اهوازی", email="firm@example.org")
    firm = build_jobs.offering_firm(owner, name="وب کارون", capabilities=[web])
    build_jobs.graduate([web], wants_jobs=False, name="سارا کارون", email=WRITER)

    sara = as_person()
    learner = Learner.objects.get(email=WRITER)
    sara.goto(mine_of(learner))
    press(sara, "[name=do][value=jobs]")

    desk = as_person(owner)
    desk.goto("/members/desk/")
    press(desk, ".tabs a[href$='/activity/']")
    press(desk, ".lines a[href$='/jobs/mine/']")
    press(desk, ".hero__do .btn")
    desk.get_by_label("کارآموزی", exact=True).check()
    desk.fill("#id_title", "کارآموز طراحی وب")
    desk.select_option("#id_capability", label="طراحی وب")
    desk.fill("#id_text", "سه روز در هفته، با کمک‌هزینه.")
    press(desk, ".deskform__end button")
    vacancy = Vacancy.objects.get()
    call_command("worker", "--once")

    sara.goto(path_in(letter("vacancy", WRITER), rf"{vacancy.number}/"))
    press(sara, ".detail-action .btn")
    sara.fill("#id_full_name", "سارا کارون")
    sara.fill("#id_contact", WRITER)
    sara.fill("#id_text", "دوره طراحی وب را گذرانده‌ام.")
    sara.check("#id_shows_courses")
    press(sara, "main form .btn")
    sara.fill("#id_code", code_in(letter("application-code", WRITER)))
    press(sara, "[name=go][value=confirm]")
    assert "درخواست شما ارسال شد" in sara.inner_text("main")

    desk.goto(path_in(letter("application", "firm@example.org"), "mine/"))
    assert "دوره طراحی وب را گذرانده‌ام" in desk.inner_text("#applications")
    press(desk, ".hero__do a.btn >> nth=0")
    desk.fill("#id_taken_on", "۱")
    desk.get_by_label("سارا کارون").check()
    press(desk, "main form button.btn")

    plan = build.plan()
    Vacancy.objects.update(closed_on=plan.year.end)
    for _other_employer in range(4):
        build_jobs.vacancy(state="closed", taken_on=1, from_course=0, closed_on=plan.year.end)
    publish_hires(closed_on=plan.year.end)
    row = build.indicator(plan, measure="taken-on-from-courses")
    assert with_live(Indicator.objects.filter(pk=row.pk)).get().live == 1
    look(look_over, owner, firm, learner)


def mine_of(learner):
    return f"/trainings/mine/{learner_token(learner)}/"


def look(look_over, owner, firm, learner):
    """Every page at both widths, in both languages: nothing sticks out, axe finds nothing."""
    offered = build_jobs.vacancy(firm, title="کارآموز " * 12, title_en="Intern " * 12)
    closed = Vacancy.objects.get(state="closed", firm=firm)
    build_jobs.application(offered, shows_courses=True)
    mine, own = "/jobs/mine/", f"/jobs/mine/{offered.number}/"
    look_over("/jobs/", f"/jobs/{offered.number}/", f"/jobs/{offered.number}/apply/", mine_of(learner))
    look_over(
        mine, f"{mine}new/", own, f"{own}edit/", f"{own}close/",
        f"{mine}{closed.number}/", f"/members/desk/{firm.tracking_code}/", user=owner,
    )  # fmt: skip
