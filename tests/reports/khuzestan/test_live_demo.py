"""The project's own sample, continued to a day in the middle of a year."""

import datetime as dt
import shutil
from collections import Counter

import pytest
import time_machine
from django.contrib.auth.models import AnonymousUser
from django.core.management import call_command
from django.test import override_settings

from accounts import waiting
from accounts.loading import load_accounts
from accounts.models import User
from actionplans.figures import year_progress
from actionplans.models import ActionPlan, PlanProposal
from actionplans.services import propose_plans
from council import services
from council.loading import Context
from council.models import AgendaItem, Decision, Meeting, ProgramYear
from editions.models import YearEdition
from filing import data_checks
from handover.models import Duty
from members.models import Firm, ReturnRound
from ops.demo import loading
from persian.jalali import to_gregorian
from reports.loading import read_all, remove_sample
from tests.conftest import taken_back
from tests.reports.counted import rows

pytestmark = [pytest.mark.django_db, pytest.mark.long]
TODAY = to_gregorian(1405, 8, 10)


def figures(year):
    return year_progress(ProgramYear.objects.get(year=year), user=AnonymousUser()).figures


@pytest.fixture(scope="module")
def live_media(whole_sample, tmp_path_factory):
    """A copy, so that the other tests of the sample do not meet the files that are added here."""
    return shutil.copytree(whole_sample.media, tmp_path_factory.mktemp("live") / "media")


@pytest.fixture(scope="module", autouse=True)
def figures_before(whole_sample, live_media, django_db_blocker):
    """Continue the sample. Gives the figures that 1403 had."""
    today = time_machine.travel(dt.datetime.combine(TODAY, dt.time(9), dt.UTC))
    with django_db_blocker.unblock(), taken_back(), today, override_settings(MEDIA_ROOT=live_media):
        before = figures(1403)
        context = Context(whole_sample.path.parent, is_sample=True, is_live=True, accounts=load_accounts()[0])
        loading.load(read_all(whole_sample.path, with_sample=True)[2], context=context)
        yield before


def test_the_reported_year_is_closed_with_its_figures_and_still_the_third_of_three(client, figures_before):
    year = ProgramYear.objects.get(year=1403)

    assert (year.state, year.is_sample, year.reported_plan_count, figures(1403)) == ("closed", False, 9, figures_before)
    assert Meeting.objects.filter(year=year).count() == 5
    assert "Year 3 of the 3-year" in " ".join(client.get("/en/progress/1403/").text.split())


def test_nine_plans_run_and_two_of_them_are_late():
    statuses = Counter(plan.status.value for plan in figures(1405).plans)

    assert (statuses["on_track"], statuses["at_risk"] + statuses["behind"]) == (7, 2)


def test_closed_years_have_a_published_report_and_a_closed_survey(settings, live_media):
    settings.MEDIA_ROOT = live_media
    published = YearEdition.objects.published().filter(year__year__gte=1403)
    surveys = ReturnRound.objects.filter(year__year__gte=1403, closed_on__isnull=False)

    for found in (published, surveys):
        assert sorted(found.values_list("year__year", "is_sample")) == [(1403, True), (1404, True)]
    call_command("verify_editions")


def test_something_waits_for_each_role_and_the_data_checks_find_nothing():
    call_command("worker", once=True)

    for user in User.objects.filter(is_sample=True, is_staff=True):
        assert any(item.count and item.is_task for item in waiting.items_for(user)), user
        assert data_checks.count_for(user) == 0
    assert Duty.objects.get(state="transferred").receiver.officers.get().user.email == "firm@sample.example"


def test_no_profile_is_confirmed_for_more_than_a_year():
    last = Firm.objects.exclude(confirmed_until=None).latest("confirmed_until").confirmed_until

    assert TODAY < last <= TODAY + dt.timedelta(days=365)


def test_a_meeting_today_moves_a_date_and_adds_an_activity():
    by, plan = User.objects.get(email="facilitator@sample.example"), ActionPlan.objects.get(year__year=1405, number=1)
    meeting = Meeting.objects.create(year=plan.year, number=9, held_on=TODAY)
    item = AgendaItem.objects.create(meeting=meeting, order=1, kind="decision", title="اصلاح")
    decision = Decision.objects.create(agenda_item=item, text="اصلاح شد.", by_consensus=True)
    last = plan.year.end.isoformat()
    changed = {"number": 4, "finish": last, "weight": "10"}
    added = {"title": "تازه", "weight": "5", "start": TODAY.isoformat(), "finish": last}
    payload = {"activities": [{"number": 1}, {"number": 2}, {"number": 3}, changed, added]}

    propose_plans(decision=decision, plans=[plan], act=PlanProposal.Act.AMEND, payload=payload, by=by)
    services.record_rest_present(meeting=meeting)
    services.move_meeting(meeting=meeting, state=Meeting.State.HELD, by=by)
    services.adopt_decision(decision=decision, by=by)

    assert list(plan.activities.filter(finish=plan.year.end).values_list("number", flat=True)) == [4, 5]


def test_remove_sample_leaves_only_the_reported_facts(whole_sample):
    remove_sample()

    assert rows() == whole_sample.facts
