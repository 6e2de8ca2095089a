"""The secretariat records a gathering afterwards, and nobody is told."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from members.models import Network, NetworkMember
from members.services.leaving import leave_cluster
from notices import services
from notices.domain.audience import notices_for
from notices.models import Notice
from notices.views.desk.staff_list import listed_notices
from persian.jalali import today
from post.models import Message
from reach.domain.counts import firms_reached
from tests.market import build_joint
from tests.members import build_firms
from tests.notices import build_notices
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english", "cluster")
DAY = dt.timedelta(days=1)


@pytest.fixture
def firm():
    return build_firms.representative(build_firms.firm(active_since=build_firms.LONG_AGO)).firm


def record(client):
    values = {"title": "Export day", "text": "On exports.", "held_on": today() - 7 * DAY}
    preview = submit_form(client, reverse("notices:new"), values)
    assert "Nobody is invited. Save" in preview.text
    return preview.form("title").submit({"send": "1"})


@pytest.fixture
def gathering(staff_client, firm):
    page = record(staff_client).accepted()
    notice = Notice.objects.get()
    url = reverse("admin:reach_gathering", args=[notice.pk])
    assert url in page.links
    staff_client.post(url, {"firms": firm.pk})
    return notice


def submit(client, name, notice, **values):
    return submit_form(client, reverse(f"notices:{name}", args=[notice.pk]), values)


def reached(day):
    return firms_reached(day, day).total


def assert_silent(firm):
    assert not services.untold().exists()
    services.write_letters()
    services.remind()
    assert not Message.objects.exists()
    assert notices_for(firm) == []


def test_attendance_counts_on_its_day(gathering, firm):
    assert reached(today() - 7 * DAY) == 1
    assert_silent(firm)


def test_entered_twice(staff_client, gathering):
    assert "already recorded" in record(staff_client).text


def test_corrected_date_moves_attendance(staff_client, gathering, firm):
    for day in (today() + DAY, ""):
        assert not submit(staff_client, "correct", gathering, held_on=day).was_redirected

    submit(staff_client, "correct", gathering, held_on=today() - 9 * DAY).accepted()

    assert reached(today() - 9 * DAY) == 1
    assert_silent(firm)


def test_withdrawn_and_restored(staff_client, gathering, firm):
    submit(staff_client, "notice", gathering, why="Another cluster’s").accepted()
    assert reached(gathering.held_on) == 0

    submit(staff_client, "reopen", gathering, why="Ours after all").accepted()
    assert reached(gathering.held_on) == 1
    assert_silent(firm)


def test_only_the_secretariat(gathering):
    agent = build.user()

    with pytest.raises(ValidationError, match="This date has passed"):
        services.send_notice(notice=Notice(title="Fair", text="Fair", held_on=today() - DAY), by=agent)
    with pytest.raises(ValidationError, match="has expired"):
        services.correct_notice(notice=gathering, values={"title": "Fair"}, by=agent)
    with pytest.raises(ValidationError, match="not yet taken place"):
        services.cancel_and_tell(notice=gathering, why="No", by=agent)


@pytest.mark.parametrize(("days_ago", "count"), [(6, 1), (7, 0)])
def test_reply_counts_if_the_firm_left_later(firm, staff, days_ago, count):
    notice = build_notices.notice(day=-7)
    notice.replies.create(firm=firm, is_coming=True)

    leave_cluster(firm=firm, by=staff, left_on=today() - days_ago * DAY)

    assert services.coming(notice).count() == listed_notices(staff).get().firms == count


def test_purchase_counts_the_firms_of_its_day(staff_client, firm, staff):
    build_joint.network(firm)
    NetworkMember.objects.update(joined_on=build_firms.LONG_AGO, left_on=today() - DAY)
    call = Notice.objects.create(
        by=staff,
        from_firm=build_firms.firm(state="left"),
        title="Wool",
        text="Wool",
        unit="kg",
        to_network=Network.objects.get(),
        last_day=today() - 9 * DAY,
    )
    call.replies.create(firm=firm, is_coming=True, amount=5)
    leave_cluster(firm=firm, by=staff)

    submit(staff_client, "buying", call, bought="Wool", bought_on=today() - 7 * DAY).accepted()

    assert reached(today() - 7 * DAY) == 1
    submit(staff_client, "reopen", call, why="Wrong date").accepted()


def test_past_form_invites_nobody_by_mistake(staff_client):
    for day in ("", today() + DAY):
        values = {"title": "Fair", "text": "Fair", "held_on": day}
        page = submit_form(staff_client, reverse("notices:new", query={"past": 1}), values)
        assert "held_on" in page.response.context["form"].errors


def test_date_stays_in_the_plans_year(staff_client, gathering):
    Notice.objects.update(held_on=build.APPROVAL_DAY, plan=build.plan())

    assert "another year" in submit(staff_client, "correct", gathering, held_on=today() - DAY).text
