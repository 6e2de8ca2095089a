"""The dashboard's steps at the end of the programme."""

import datetime as dt

import pytest
from django.urls import reverse

from actionplans.services.opening import open_year
from cluster_portal.dashboard.ending import pending_track
from cluster_portal.dashboard.start import Start
from core import cluster_settings
from council.models import Cluster, ProgramYear
from editions.models import ClosingReport
from editions.models.closing import CRITERIA
from editions.services import publish_closing_report
from persian.jalali import today
from tests.editions import build_editions
from tests.handover import build_handover
from tests.market.build_findings import approved_plan
from tests.support import build
from tests.support.ending import (
    morning,
    sign_off,
)
from tests.support.journeys import Clerk, Person, press

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.fixture(autouse=True)
def last_year(db, time_machine):
    time_machine.move_to(morning(1404, 1, 16))
    return build.year(verification_interval=3)


@pytest.fixture
def _running():
    approved_plan()


def is_shown(user):
    return bool(Person(user).admin("index").tree.xpath("//*[@id='ending']"))


def ticked(user):
    keys = Person(user).admin("ending").tree.xpath("//li[span[@class='disc done']]/@id")
    return [key.removeprefix("step-") for key in keys]


@pytest.mark.usefixtures("_running")
def test_steps_appear_90_days_ahead(staff, council_member, time_machine):
    time_machine.move_to(morning(1403, 12, 30) - dt.timedelta(days=91))
    assert not is_shown(staff)
    time_machine.shift(dt.timedelta(days=1))
    assert is_shown(staff)
    assert not is_shown(council_member)


@pytest.mark.usefixtures("_running")
def test_hiding_is_shared_and_reversible(staff, facilitator):
    press(Person(staff).admin("index"), "Hide these steps for everyone")
    assert not is_shown(facilitator)
    clerk = Clerk(staff)
    clerk.follow("Reports", "Ending the programme")
    clerk.press("Show on the dashboard")
    assert is_shown(facilitator)


@pytest.mark.usefixtures("_running")
def test_facilitator_cannot_hide(facilitator):
    assert "for everyone" not in Person(facilitator).admin("index").text
    assert Person(facilitator).post(reverse("admin:ending"), {"hide": ""}).status == 403


@pytest.mark.usefixtures("_running")
def test_hidden_steps_return_after_an_extension(staff, time_machine):
    press(Person(staff).admin("index"), "Hide these steps for everyone")
    open_year(by=staff, extend=True)
    assert not is_shown(staff)
    time_machine.move_to(morning(1404, 12, 1))
    assert is_shown(staff)


@pytest.mark.usefixtures("_running")
def test_networks_approved_year_ends_the_steps(staff):
    sign_off(staff)
    assert is_shown(staff)
    ProgramYear.objects.filter(year=1404).update(state="approved", approved_on=today())
    assert not is_shown(staff)


@pytest.mark.usefixtures("_running")
def test_networks_own_portal_has_no_steps(staff):
    Cluster.objects.update(stage="handed_over")
    assert not is_shown(staff)
    assert "Record the handover" in Person(staff).admin("ending").text


@pytest.mark.usefixtures("_running")
def test_early_sign_off_starts_the_steps(staff, time_machine):
    Cluster.objects.update(years=5)
    time_machine.move_to(morning(1403, 6, 1))
    sign_off(staff)
    assert is_shown(staff)
    assert "Close the year 1403" in Person(staff).admin("ending").text


def test_preparation_needs_every_score(staff):
    build_handover.criterion(3)
    criterion = build_handover.criterion()
    assert ticked(staff) == []
    build_handover.assessment(criterion, 0)
    assert ticked(staff) == ["prepare"]


def test_closing_report_must_be_complete(staff, case):
    made = build_editions.ready_year()
    build_editions.publish(build_editions.frozen(made))
    ClosingReport.objects.create(is_published=True, **dict.fromkeys(CRITERIA, "Good."))
    publish_closing_report(by=staff)
    assert "closing-report" in ticked(staff)
    with case(name="hidden"):
        ClosingReport.objects.update(is_published=False)
        assert "closing-report" not in ticked(staff)
    with case(name="without the last year"):
        open_year(by=staff, extend=True)
        assert "closing-report" not in ticked(staff)
    with case(name="published during a mistaken extension"):
        Cluster.objects.update(years=4)
        publish_closing_report(by=staff)
        Cluster.objects.update(years=3)
        assert "closing-report" not in ticked(staff)
    with case(name="corrected annual report"):
        build_editions.publish(build_editions.frozen(made, erratum="A miscount"))
        assert "closing-report" not in ticked(staff)
    sign_off(staff)
    assert "closing-report" not in ticked(staff)
    publish_closing_report(by=staff)
    assert "closing-report" in ticked(staff)


def test_interim_report_is_not_the_last(staff, time_machine, cheap_files):
    time_machine.move_to(morning(1403, 11, 1))
    build_editions.publish(build_editions.frozen())
    assert "annual-report" not in ticked(staff)


def test_judgements_are_not_called_optional(staff):
    page = Person(staff).admin("editions_closingreport_add")
    optional = page.tree.xpath("//label[contains(., 'optional')]/@for")
    assert "id_signatory" in optional
    assert not {f"id_{name}" for name in CRITERIA} & set(optional)


def test_every_button_opens(staff, facilitator, administrator):
    for person in map(Person, (staff, facilitator, administrator)):
        urls = person.admin("ending").tree.xpath("//*[@id='ending']//a/@href")
        assert {person.open(url).status for url in urls} == {200}


def test_steps_cost_no_query_before_they_are_due(staff, time_machine, django_assert_num_queries):
    cluster = Cluster.objects.get()
    staff.get_all_permissions()
    with cluster_settings.read_from(lambda: cluster), django_assert_num_queries(8):
        pending_track(cluster, staff)
    time_machine.move_to(morning(1403, 6, 1))
    with django_assert_num_queries(0):
        pending_track(cluster, staff)


def order_of_cards(page):
    return page.tree.xpath("//*[@id='ending' or @id='todo']/@id")


@pytest.mark.usefixtures("_running")
def test_steps_come_last_during_setup(staff):
    person = Person(staff)
    assert order_of_cards(person.admin("index")) == ["todo", "ending"]
    person.post(reverse("admin:setup"), {})  # hides the first steps
    assert order_of_cards(person.admin("index")) == ["todo", "ending"]


@pytest.mark.usefixtures("_running")
def test_steps_come_first_after_setup(staff, monkeypatch):
    monkeypatch.setattr(Start, "is_pending", False)
    assert order_of_cards(Person(staff).admin("index")) == ["ending", "todo"]
