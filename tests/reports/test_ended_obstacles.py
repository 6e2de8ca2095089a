"""Pages and documents drop an obstacle or a corrective action that has ended, and date one that is older."""

from decimal import Decimal

import pytest
from django.urls import reverse

from actionplans import services
from actionplans.domain.progress.obstacles import ENDED, ENDED_EN
from actionplans.hooks.public_content import REPORT
from editions.documents.interim.reading import state_document
from editions.domain.told import late_plans
from filing.withholding.services import withhold
from tests.editions.periods.build_periods import SUMMER, approval, document_of, report_text, sections_of, verified
from tests.reports.build_year import day
from tests.reports.shown import section
from tests.support import build
from tests.support.public_pages import open_public
from tests.support.word_text import Word

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
AS_OF = "?as_of=1403-06-31"
PLAN = f"/en/progress/1403/plans/1/{AS_OF}"
PAGES = [PLAN, f"/en/progress/1403/{AS_OF}", f"/en/progress/1403/plans/{AS_OF}"]
FIRST_DAY = "report dated 21 Aug"


@pytest.fixture
def first():
    """The report of Mordad, on work that was due in spring."""
    plan = build.plan(title_en="Project")
    activity = build.activity(plan, Decimal(100), title_en="Hall", finish=day(3, 31))
    build.approve(plan, approval())
    return verified(activity, 10, day(5, 31), obstacle="Bank unpaid", corrective_action="Wrote twice")


@pytest.fixture
def report(first):
    return lambda **texts: verified(first.activity, 20, day(6, 31), **texts)


def final_document(first):
    document = state_document(first.plan.year, day(6, 31))
    del document["in_english"]
    return document


@pytest.mark.parametrize("url", PAGES)
def test_ended_obstacle_is_gone(report, url):
    report(obstacle=ENDED)

    text = open_public(url).text

    assert "Bank unpaid" not in text
    assert ENDED not in text


@pytest.mark.parametrize("url", PAGES)
def test_older_obstacle_is_dated(report, url):
    report(corrective_action="Met them")

    assert f"Bank unpaid ({FIRST_DAY}" in open_public(url).text


def test_newest_obstacle_is_not_dated(client, first):
    assert "report dated" not in section(client.get(PLAN), "slipped").text


def test_older_action_stays_with_its_date(client, report):
    report(obstacle=ENDED)

    assert f"Wrote twice ({FIRST_DAY}" in section(client.get(PLAN), "slipped").text


def test_ended_action_is_gone(client, report):
    report(corrective_action="ندارد")

    notice = section(client.get(PLAN), "slipped").text

    assert "Bank unpaid" in notice
    assert "What is being done" not in notice


def test_earlier_day_keeps_its_obstacle(report):
    report(obstacle=ENDED)

    assert "Bank unpaid" in open_public("/en/progress/1403/plans/1/?as_of=1403-06-01").text


def test_withheld_action_of_another_report(first, report):
    report(obstacle="No hall")
    withhold(content=REPORT, row=first, reason="Private", by=build.user(is_superuser=True))

    text = open_public(PLAN).text

    assert "No hall" in text
    assert "Wrote twice" not in text


def test_history_says_none_once(first, report):
    report(obstacle=ENDED, obstacle_en=ENDED_EN)
    verified(first.activity, 30, day(7, 30), obstacle=ENDED, obstacle_en=ENDED_EN)

    text = open_public("/en/progress/1403/plans/1/history/").text

    assert text.count(ENDED_EN) == 1
    assert "Same obstacle" not in text


def test_admin_page_drops_it(client, facilitator, first, report):
    client.force_login(facilitator)
    url = reverse("admin:actionplans_actionplan_change", args=[first.plan.pk])
    assert "Bank unpaid" in client.get(url).text

    report(obstacle=ENDED)

    assert "No obstacles have been reported." in client.get(url).text


def test_status_report_drops_it(client, report):
    report(obstacle=ENDED)

    text = Word(client.get(f"/en/progress/1403/state.docx{AS_OF}").content).text()

    assert "Bank unpaid" not in text
    assert "Wrote twice" in text


def test_period_report_dates_each_text(report):
    report(corrective_action="Met them")
    document = document_of(SUMMER)

    for text in (report_text(document), sections_of(document)["Late activities"]):
        late = text[text.index("Bank unpaid") :]
        assert late.index("21 Aug") < late.index("Met them") < late.index("21 Sep")


def test_final_report_drops_it(first, report):
    report(obstacle=ENDED)

    [(_plan, said)] = late_plans(final_document(first))

    assert said.reason == ""
    assert said.action == "Wrote twice"


def test_earlier_final_report_keeps_its_texts(first, report):
    report(obstacle="ندارد")

    [(_plan, said)] = late_plans(final_document(first))

    assert said.reason == "ندارد"
    assert said.action == ""


def test_typed_none_is_stored_in_both_languages(first, facilitator):
    entry = services.record_entry(
        activity=first.activity, as_of=day(6, 31), percent=Decimal(20), obstacle="ندارد.", by=facilitator
    )

    assert entry.obstacle == ENDED
    assert entry.obstacle_en == ENDED_EN
