"""``filing.frozen.reports_naming`` for annual and closing reports."""

import pytest
from django.utils import timezone, translation

from actionplans.services.paper import strike
from council.services import revoke_decision
from editions.models import ClosingVersion
from editions.services import take_back_edition
from editions.services.verifying import faults
from filing.frozen import reports_naming
from tests.editions import build_editions
from tests.reports import build_courses
from tests.reports.build_year import day
from tests.support import build

pytestmark = pytest.mark.django_db
TITLE = "Annual report 1403, version 1"


@pytest.fixture
def made(monkeypatch):
    monkeypatch.setattr("editions.services.freezing.made_files", build_editions.cheap_files)
    with translation.override("en"):
        yield build_editions.ready_year()


def test_final_report_names_its_records(made):
    indicator = build.indicator(made.one)
    rows = [made.year, made.one, made.waiting, made.waiting.activity, made.decision, made.meeting, indicator]
    rows += [build.approve(made.one, made.decision), build.reading(indicator, 3, verified=3)]
    rows += [build.funding(made.one, approved=5, decision=made.decision), build_courses.ended(made.one, day(4, 20), 1)]
    build_editions.frozen(made)
    assert [row for row in rows if reports_naming(row) != [TITLE]] == []


def test_later_records_are_not_named(made):
    build_editions.frozen(made)
    rows = [build.plan(11), build.activity(made.one), build.funding(made.one), build.decision(), made.facilitator]
    rows += [build.approve(made.one), build_courses.ended(made.one, day(4, 20), 1), build.institution()]
    assert [row for row in rows if reports_naming(row)] == []


def test_course_stays_named_under_new_slug(made):
    course = build_courses.ended(made.one, day(4, 20), 1)
    build_editions.frozen(made)
    course.slug = "another"
    assert reports_naming(course) == [TITLE]


def test_draft_names_nothing(made):
    build_editions.draft(made)
    assert reports_naming(made.one) == []


def test_withdrawn_report_releases_its_records(made):
    take_back_edition(edition=build_editions.frozen(made), by=made.facilitator, why="Too early")
    assert reports_naming(made.one) == []


def test_withdrawn_report_is_still_verified(made):
    take_back_edition(edition=build_editions.frozen(made), by=made.facilitator, why="Too early")
    type(made.two).objects.filter(pk=made.two.pk).update(number=7)
    assert "1403/edition/1: baseline 1 of plan 1403/2 is missing" in faults()


def test_plan_struck_after_withdrawal_is_no_fault(made):
    take_back_edition(edition=build_editions.frozen(made), by=made.facilitator, why="Too early")
    strike(made.two, by=made.facilitator, why="Not on the paper")
    assert list(faults()) == []


def test_revocation_after_withdrawal_is_no_fault(made):
    meeting = build.meeting(year=made.year, source=made.meeting.source)  # needs no minutes before the report
    decision = build.adopted_decision(build.agenda_item(meeting), source=None, snapshot={"electors": []})
    edition = build_editions.frozen(made)
    assert reports_naming(decision) == [TITLE]
    take_back_edition(edition=edition, by=made.facilitator, why="Too early")
    revoke_decision(decision=decision, by=made.facilitator, why="Entered twice")
    assert list(faults()) == []


def test_closing_report_names_the_handover(made):
    document = {"handed_over": {"decision": made.decision.number}}
    ClosingVersion.objects.create(number=1, document=document, published_at=timezone.now())
    assert reports_naming(made.decision) == ["Closing report (Version 1)"]
