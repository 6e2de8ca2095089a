"""A stranger follows a plan from its page, is told of a verified report, and is out by one press."""

import re

import pytest

from notices.domain.following_links import mine_token, stop_token
from notices.models import Follower
from tests.accounts.codes import code_sent_to
from tests.browser.buttons import press_first
from tests.notices.build_follows import READER, an_hour_ago, follower, next_morning
from tests.support import build

pytestmark = pytest.mark.release


@pytest.fixture
def plan(db):
    build.cluster()
    made = build.plan(title="بازار وب", title_en="Web market")
    build.activity(made)
    build.approve(made)
    return made


def test_a_plan_is_followed_from_its_page_until_one_press_ends_it(visit, plan):
    page = visit(360, 1200, script=False).page
    page.goto("/progress/1403/plans/1/")
    press_first(page, "main .head a.btn")
    page.fill("#id_contact", READER)
    press_first(page, "main form .btn")
    page.fill("#id_code", code_sent_to(READER))
    press_first(page, "[name=go][value=confirm]")
    assert "بازار وب" in page.inner_text("main")

    build.verification(build.entry(plan.activities.get()), percent=40, at=an_hour_ago())
    [letter] = next_morning()
    page.goto(re.search(r"https?://[^/\s]+(\S*#entry-\d+)", letter.body)[1])
    page.goto(re.search(r"https?://[^/\s]+(\S*/follow/stop/\S+)", letter.body)[1])
    press_first(page, "main form .btn")

    assert "دیگر این مورد را دنبال نمی‌کنید" in page.inner_text("main")
    assert not Follower.objects.exists()


def test_the_pages_of_a_follower_fit_every_screen(look_over, plan):
    reader = follower("plan-1403-1", "courses")
    build.verification(build.entry(plan.activities.get()), percent=40, at=an_hour_ago())
    own = [mine_token(reader), stop_token(reader), stop_token(reader, "courses"), stop_token(reader, "jobs")]
    look_over(
        "/notices/follow/plan-1403-1/",
        f"/notices/follow/mine/{own[0]}/",
        *(f"/notices/follow/stop/{token}/" for token in own[1:]),
    )
