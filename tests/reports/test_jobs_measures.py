"""The indicators that are counted from the annual survey."""

from contextlib import nullcontext

import pytest
from django.urls import reverse

from accounts.models import User
from actionplans.models import Indicator, IndicatorReading
from actionplans.registries import measures
from actionplans.services import take_reading
from actionplans.services.returns import withdraw_report
from council.models import ProgramYear
from filing.data_checks import open_findings
from members.models import ReturnRound
from members.registries import figure_changes
from members.services.survey_corrections import restore_figures, withdraw_figures
from reports.domain.results.figures import survey_of
from tests.members import build_firms
from tests.reports.build_year import small_year
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.engines, pytest.mark.usefixtures("english")]


def two_surveys(*, both, skipping, staff=12):
    """Firms of ten people answer twice; the large ones skip the second survey."""
    made, before = small_year(), build.year(1402, state="closed")
    firms = [build_firms.firm(active_since=build_firms.LONG_AGO) for _number in range(both + skipping)]
    for place, firm in enumerate(firms):
        build_firms.firm_return(firm, before, staff=10 if place < both else 90, women=4)
    for firm in firms[:both]:
        build_firms.firm_return(firm, made.one.year, staff=staff, women=4)
    ReturnRound.objects.update(asked=len(firms))
    return made


def count(indicator):
    return measures.with_live(Indicator.objects.filter(pk=indicator.pk), only=[indicator.measure]).get().live


@pytest.mark.parametrize(
    ("both", "skipping", "staff", "added"), [(5, 5, 12, 10), (5, 0, 9, -5), (5, 1, 12, None), (4, 5, 12, None)]
)
def test_jobs_added_equals_results(both, skipping, staff, added):
    made = two_surveys(both=both, skipping=skipping, staff=staff)
    survey = survey_of(ProgramYear.objects.get(year=1403), list(ProgramYear.objects.all()))
    assert count(build.indicator(made.one, measure="jobs-added")) == added
    assert (survey and survey.jobs_added) == added


def test_total_shows_response_rate():
    made = two_surveys(both=5, skipping=5)
    indicator = build.indicator(made.one, measure="jobs")
    reading = take_reading(indicator=indicator, as_of=made.one.year.end, by=made.facilitator)
    assert reading.value == 60
    assert "5 of 10 firms answered the survey (50%)." in reading.note


def test_only_existing_indicators_keep_the_total():
    assert dict(measures.offered()).keys() & {"jobs", "jobs-added"} == {"jobs-added"}
    assert "jobs" in dict(measures.offered("jobs"))


def test_hires_choice_states_its_minimum():
    assert "needs five employers" in dict(measures.offered())["taken-on"]


@pytest.mark.parametrize(("year", "total"), [(1402, 60), (1403, None)])
def test_withdrawn_jobs_are_not_counted(year, total):
    plan = two_surveys(both=5, skipping=0).one
    ReturnRound.objects.filter(year__year=year).update(jobs_withdrawn_on=plan.year.end)
    jobs, added = (build.indicator(plan, measure=key) for key in ("jobs", "jobs-added"))
    assert count(jobs) == total
    assert count(added) is None
    assert measures.breakdown_of(jobs, plan.year.end)[1] == ([[5, total]] if total else [])


@pytest.mark.parametrize(("year", "listed"), [(1402, ["jobs-added"]), (1403, ["jobs", "jobs-added"])])
def test_readings_of_withdrawn_jobs_are_listed(year, listed):
    made = two_surveys(both=5, skipping=0)
    taken = {"as_of": made.one.year.end, "by": made.facilitator}
    rows = {
        key: take_reading(indicator=build.indicator(made.one, measure=key), **taken) for key in ("jobs", "jobs-added")
    }
    assert open_findings("withdrawn-jobs") == []
    ReturnRound.objects.filter(year__year=year).update(jobs_withdrawn_on=made.one.year.end)
    assert {found.key for found in open_findings("withdrawn-jobs")} == {str(rows[key].pk) for key in listed}
    for reading in rows.values():
        withdraw_report(row=reading, reason="Mistyped survey", by=made.facilitator)
    assert open_findings("withdrawn-jobs") == []


@pytest.fixture
def readings():
    """Verified, in a closed year: the total, the change, and a total from another source."""
    made = two_surveys(both=5, skipping=0)
    taken = {"as_of": made.one.year.end, "by": made.facilitator}
    rows = [take_reading(indicator=build.indicator(made.one, measure=key), **taken) for key in ("jobs", "jobs-added")]
    rows.append(build.reading(build.indicator(made.one, measure="jobs"), 75))
    for row in rows:
        build.verification(None, reading=row, value=row.value)
    ProgramYear.objects.update(state="closed")
    return rows


def change(service, year, by):
    service(survey=ReturnRound.objects.get(year__year=year), topics=["jobs"], by=by, why="Mistyped")


def counting():
    rows = IndicatorReading.objects.counting().exclude(indicator__measure="")
    return list(rows.order_by("indicator").values_list("value", "verdict"))


def test_verified_readings_outlast_their_figures(readings, staff):
    for service, listed in ((withdraw_figures, 3), (restore_figures, 0)):
        change(service, 1403, staff)
        assert counting() == [(60, "verified"), (10, "verified"), (75, "verified")]
        assert len(open_findings("withdrawn-jobs")) == listed


@pytest.fixture
def unchecked():
    """The total and the change as counted, the total typed by hand, and a total from another source."""
    made = two_surveys(both=5, skipping=0)
    for key in ("jobs", "jobs-added"):
        take_reading(indicator=build.indicator(made.one, measure=key), as_of=made.one.year.end, by=made.facilitator)
    for value in (60, 75):
        build.reading(build.indicator(made.one, measure="jobs"), value, as_of=made.one.year.end)


@pytest.mark.parametrize(("year", "left"), [(1403, [75]), (1402, [60, 60, 75])])
def test_unchecked_readings_go_with_their_figures(unchecked, staff, year, left):
    for service in (withdraw_figures, restore_figures):
        change(service, year, staff)
        assert [value for value, _verdict in counting()] == left


def test_readings_of_a_closed_year_become_tasks(unchecked, staff):
    ProgramYear.objects.update(state="closed")
    change(withdraw_figures, 1403, staff)
    assert len(open_findings("withdrawn-jobs")) == 4


def test_office_and_supervisor_review_readings(readings, client, staff, supervisor):
    change(withdraw_figures, 1403, staff)
    for user in (staff, supervisor):
        client.force_login(user)
        assert "Readings of withdrawn jobs figures" in client.get(reverse("admin:data_review")).text


def test_office_cannot_review_for_supervisor(readings, client, staff, supervisor):
    change(withdraw_figures, 1403, staff)
    url = reverse("admin:data_review")
    client.force_login(staff)
    client.post(url, {"check": "withdrawn-jobs", "finding": readings[0].pk})
    assert client.get(url).text.count("still counts") == 2
    client.force_login(supervisor)
    assert client.get(url).text.count("still counts") == 3


def test_lone_owner_reviews_one_list(readings, client):
    User.objects.update(is_active=False)
    owner = build.user(is_staff=True, is_superuser=True)
    change(withdraw_figures, 1403, owner)
    client.force_login(owner)
    assert client.get(reverse("admin:data_review")).text.count("still counts") == 3


def test_registered_followers_still_run(readings, staff, monkeypatch):
    seen = []
    monkeypatch.setattr(figure_changes, "_followers", [])
    figure_changes.register(lambda by: nullcontext(seen.append(by)))
    change(withdraw_figures, 1403, staff)
    assert seen == [staff]
