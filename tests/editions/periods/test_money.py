"""A period's payments, and a funder's report."""

import pytest

from editions.documents.interim.caption import caption
from editions.documents.interim.files import state_word
from editions.documents.interim.period import UnknownFunderError
from tests.editions.periods.build_periods import (
    AUTUMN,
    QUARTERS,
    SPRING,
    SUMMER,
    WINTER,
    all_texts,
    approval,
    decided,
    detailed_texts,
    document_of,
    period_of,
    report_text,
    reported,
    work,
)
from tests.reports.build_courses import ended
from tests.reports.build_year import day
from tests.support import build
from tests.support.word_text import Word

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
AFTER_NOWRUZ = "Payments made after the year ended are included"


@pytest.fixture
def plans():
    """The bank funds plan 1, and the state both."""
    activities = [work(50), work(50)]
    for activity, percent in zip(activities, (40, 90), strict=True):
        reported(activity, percent, day(9, 30))
    one, two = (activity.plan for activity in activities)
    bank = build.institution("bank", name_en="Karun Bank")
    state = build.institution("state", "استانداری", name_en="Governor’s Office")
    payments = {
        (one, bank, 10_000_000): {day(3, 31): 1_000_001, day(7, 1): 2_345_678, day(1, 20, 1404): 500_000},
        (one, state, 30_000_000): {day(9, 30): 4_000_000},
        (two, state, 7_000_000): {day(10, 1): 6_000_000},
    }
    for (plan, institution, approved), paid in payments.items():
        line = build.funding(plan, approved, institution=institution, pledged=approved, decision=approval())
        for paid_on, amount in paid.items():
            build.payment(line, amount, paid_on=paid_on)
    return one, two


def paid_by_quarter(funder=""):
    return [period_of(days, funder=funder).paid_in_period("cash") for days in QUARTERS]


def test_quarters_and_funders_add_up(plans):
    whole_year = period_of((day(1, 1), day(12, 30)))

    assert paid_by_quarter("bank") == [1_000_001, 0, 2_345_678, 500_000]
    assert paid_by_quarter("state") == [0, 0, 4_000_000, 6_000_000]
    assert paid_by_quarter() == [1_000_001, 0, 6_345_678, 6_500_000]
    assert whole_year.after["money"]["total"]["paid"] == 13_845_679


def test_only_winter_mentions_later_payments(plans):
    for text in all_texts(document_of(WINTER)):
        assert AFTER_NOWRUZ in text
    for text in all_texts(document_of(AUTUMN)):
        assert AFTER_NOWRUZ not in text


def test_no_payment_is_said_in_words(plans):
    document = document_of(SUMMER)

    for text in [*all_texts(document), caption(document)]:
        assert "No payment is recorded for this period." in text
        assert "Paid in this period" not in text


def test_word_gives_whole_rials(plans):
    text = Word(state_word(document_of(AUTUMN))).text()

    assert "Paid in this period: 6,345,678 rials." in text
    assert "million" not in text


def test_funder_sees_the_whole_plan(plans):
    word = Word(state_word(document_of(AUTUMN, funder="bank")))

    assert word.rows(2)[1][1:] == ["2,345,678", "3,345,679", "10,000,000", "40,000,000", "40.0%"]


def test_funder_sees_only_its_plans(plans):
    reported(plans[1].activities.get(), 10, day(9, 30), narrative="Another plan’s work", obstacle="Another obstacle")

    document = document_of(AUTUMN, funder="bank")

    for text in all_texts(document):
        assert "Plans funded by Karun Bank." in text
        assert "Project 1" in text
        assert "Project 2" not in text
        assert "whole cluster" in text
    assert "Status report for Karun Bank, " in report_text(document)
    for text in detailed_texts(document):
        assert "Another" not in text


def test_funder_sees_only_its_courses(plans):
    for plan, title in zip(plans, ("Python", "Linux"), strict=True):
        ended(plan, day(8, 1), 2, title_en=title)

    courses = period_of(AUTUMN, funder="bank").courses()

    assert [course["title"]["en"] for course in courses] == ["Python"]


def test_later_funder_had_no_line(plans):
    late = build.institution("late", "اتاق بازرگانی", name_en="Chamber")
    build.funding(plans[0], 1_000_000, institution=late, decision=decided(day(8, 1)))

    text = report_text(document_of(SPRING, funder="late"))

    assert "Chamber had no approved budget line by 20 June 2024." in text
    assert "Project" not in text


def test_unapproved_pledge_makes_no_funder(plans):
    build.funding(plans[0], institution=build.institution("hopeful", "صندوق"))

    with pytest.raises(UnknownFunderError):
        document_of(AUTUMN, funder="hopeful")
