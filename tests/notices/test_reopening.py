"""A cancellation, a purchase's outcome and a gathering's plan can be corrected."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from members.models import Firm, Network
from notices import services
from notices.models import Notice
from notices.services.buying import note_and_tell
from notices.services.reopening import reopen_notice
from persian.jalali import today
from post.delivery import deliver_due
from tests.market import build_joint
from tests.members import build_firms
from tests.notices import build_notices
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("db", "english")


@pytest.fixture
def firm():
    made = build_firms.firm()
    build_firms.representative(made, build.user(language="en"))
    return made


@pytest.fixture
def subjects(mailoutbox):
    def deliver():
        mailoutbox.clear()
        services.write_letters()
        deliver_due()
        return [mail.subject for mail in mailoutbox]

    return deliver


@pytest.fixture
def cancelled(firm, staff, subjects):
    notice = build_notices.notice(staff, day=5, title="Fair")
    subjects()
    return services.cancel_and_tell(notice=notice, why="Rain", by=staff)[0]


@pytest.fixture
def bought(firm, staff, subjects):
    asker = build_firms.firm()
    build_joint.network(asker, firm)
    facts = {"from_firm": asker, "to_network": Network.objects.get(), "unit": "boxes", "last_day": today()}
    notice = build_notices.notice(staff, title="Paper", **facts)
    services.answer_notice(notice=notice, firm=firm, is_coming=True, people=0, amount=30)
    Notice.objects.update(last_day=today() - dt.timedelta(days=1))
    note_and_tell(notice=notice, bought="A3", bought_on=today(), price=5, by=staff)
    subjects()
    return notice


def test_reopening_replaces_unsent_cancellation(cancelled, staff_client, subjects):
    url = reverse("notices:reopen", args=[cancelled.pk])
    assert url in staff_client.get(reverse("notices:notice", args=[cancelled.pk])).text

    submit_form(staff_client, url, {"why": "Wrong one"})

    assert not Notice.objects.get().is_cancelled
    assert subjects() == ["Going ahead again: Fair"]


def test_past_gathering_reopens_silently(cancelled, staff):
    Notice.objects.update(held_on=today() - dt.timedelta(days=1))

    assert reopen_notice(notice=cancelled, why="It took place", by=staff).queued == 0
    assert services.note_who_came(notice=cancelled, came={}, others=4) == 4


def test_reopening_needs_a_reason(cancelled, staff):
    with pytest.raises(ValidationError, match="Enter a reason"):
        reopen_notice(notice=cancelled, why=" ", by=staff)


def test_second_reopening_is_refused(cancelled, staff):
    reopen_notice(notice=cancelled, why="Mistake", by=staff)

    with pytest.raises(ValidationError, match="already open"):
        reopen_notice(notice=cancelled, why="Mistake", by=staff)


def test_outcome_can_be_recorded_again(bought, staff, subjects):
    reopen_notice(notice=bought, why="Wrong size", by=staff)
    assert subjects() == ["Outcome withdrawn: Paper"]

    note_and_tell(notice=bought, bought="A4", bought_on=today(), price=5, by=staff)
    assert subjects() == ["Joint purchase completed: Paper"]


def test_former_members_purchase_stays(bought):
    Firm.objects.filter(pk=bought.from_firm_id).update(state="left")

    with pytest.raises(ValidationError, match="no longer an active member"):
        reopen_notice(notice=bought, why="Mistake", by=build.user())


@pytest.mark.parametrize(("held_on", "is_linked"), [(dt.date(2024, 9, 1), True), (dt.date(2025, 9, 1), False)])
def test_plan_is_corrected_within_its_year(staff_client, held_on, is_linked):
    plan = build.activity().plan
    build.approve(plan)
    notice = build_notices.notice(day=-1, held_on=held_on)

    submit_form(staff_client, reverse("notices:door", args=[notice.pk]), {"plan": str(plan.pk)})

    assert Notice.objects.filter(plan=plan).exists() == is_linked
