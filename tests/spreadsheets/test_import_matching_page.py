"""What the matching page offers first, folds away and says will be public."""

import pytest

from tests.spreadsheets.importers import Wizard
from tests.spreadsheets.importing_fixtures import desk

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
PLANS = [["Plan", "Activity", "Fita"], ["Fair", "Stand", "Sell more"]]
FIRMS = [["Company", "Fita"], ["Karun", "Software"]]


def offered_first(wizard, place):
    return wizard.document.xpath(f"//select[@name='column-0-{place}']/optgroup[1]/option/@value")


def unfolded(wizard):
    return wizard.document.xpath("//main//form//details[@open]/@id")


@pytest.mark.parametrize(
    ("value", "fitting", "unfitting"),
    [
        ("Sell more", "objective", "finish"),
        (120, "funder_share", "objective"),
        ("1404/05/31", "finish", "amount"),
        ("سه‌ماهه دوم", "period", "amount"),
        ("×", "month_1", "objective"),
    ],
)
def test_fitting_fields_come_first(desk, value, fitting, unfitting):
    wizard = Wizard(desk, "plans", [PLANS[0], ["Fair", "Stand", value]])

    assert fitting in offered_first(wizard, 2)
    assert unfitting not in offered_first(wizard, 2)
    assert wizard.form("answer").fields["column-0-2"] == "?"


def test_used_field_is_not_offered_first(desk):
    assert "activity" not in offered_first(Wizard(desk, "plans", PLANS), 2)


def test_field_of_several_columns_stays_offered(desk):
    wizard = Wizard(desk, "firms", [["Company", "Tel", "Fita"], ["Karun", "06133334444", "09161112233"]])

    assert "contact_phone" in offered_first(wizard, 2)


def test_list_of_plans_is_offered_activities(desk):
    assert "activity" in offered_first(Wizard(desk, "plans", [["Plan", "Tasca"], ["Fair", "Build the stand"]]), 1)


@pytest.mark.parametrize(("importer", "rows"), [("plans", PLANS), ("firms", FIRMS)])
def test_choices_come_first_and_the_rest_is_folded(desk, importer, rows):
    wizard = Wizard(desk, importer, rows)

    assert wizard.document.xpath("//main//select/@aria-label")[0] == "Fita"
    assert wizard.document.xpath("//details//select/@aria-label") == rows[0][:-1]
    assert unfolded(wizard) == []


def test_unknown_heading_row_is_unfolded(desk):
    assert unfolded(Wizard(desk, "plans", [["Eix", "Tasca"], ["Fair", "Stand"]])) == ["heading-rows"]


def test_weak_guess_is_unfolded(desk):
    assert unfolded(Wizard(desk, "plans", [["Title", "Fita"], ["Fair", "Stand"]])) == ["settled-columns"]


@pytest.mark.parametrize(("importer", "rows"), [("plans", PLANS), ("firms", FIRMS)])
def test_request_to_match_unfolds_everything(desk, importer, rows):
    wizard = Wizard(desk, importer, [row[:-1] for row in rows]).press("match")

    assert unfolded(wizard) == ["settled-columns", "heading-rows"]


def test_refusal_names_the_columns_and_keeps_the_choices(desk):
    wizard = Wizard(desk, "plans", [[*PLANS[0], "Colour"], [*PLANS[1], "red"]])
    wizard.press("answer", {"column-0-2": "activity", "column-0-3": ""})

    assert "Title of the activity: Activity, Fita" in wizard.text("//body")
    assert "settled-columns" in unfolded(wizard)
    assert wizard.form("answer").fields["column-0-2"] == "activity"
    assert wizard.form("answer").fields["column-0-3"] == ""


@pytest.mark.parametrize(
    ("importer", "rows"),
    [
        ("plans", [[*PLANS[0], "Budget (rials)"], [*PLANS[1], 500_000]]),
        ("firms", [[*FIRMS[0], "Sector"], [*FIRMS[1], "Games"]]),
    ],
)
def test_later_question_does_not_ask_again(desk, importer, rows):
    wizard = Wizard(desk, importer, rows).press("answer")

    assert wizard.questions
    assert "What is in these columns?" not in wizard.text()
    assert unfolded(wizard) == []


def test_plans_mark_the_private_fields(desk):
    wizard = Wizard(desk, "plans", PLANS)
    options = wizard.document.xpath("//select[@name='column-0-2']//option/text()")

    assert "Everything in a plan can become public" in wizard.text()
    assert [text for text in options if "public" in text] == ["Responsible for the activity (not public)"]
    assert "Budget" in options


def test_members_mark_the_public_fields(desk):
    wizard = Wizard(desk, "firms", FIRMS)
    options = wizard.document.xpath("//select[@name='column-0-1']//option/text()")

    assert "can appear in the public directory" in wizard.text()
    assert "Telephone for customers (can become public)" in options
    assert "Mobile or contact phone" in options


def test_shares_heading_is_no_name_for_an_institution(desk):
    wizard = Wizard(desk, "plans", [["Plan", "Activity", "Firms’ share (rials)"], ["Fair", "Stand", 500_000]])
    wizard.press("answer", {"column-0-2": "funder_share"})

    assert "Add as new" not in wizard.questions["meaning-0"]
    assert "new-meaning-0" in wizard.form("answer").fields


def test_question_for_a_title_unfolds_the_columns(desk):
    wizard = Wizard(desk, "plans", [["محور", "فعالیت"], ["جذب گردشگر", "هفته سفال"]])

    assert "value-one_plan" in wizard.form("answer").fields
    assert unfolded(wizard) == ["settled-columns"]
