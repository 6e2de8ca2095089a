"""New work that is typed over reported work does not inherit its progress."""

import datetime as dt
from decimal import Decimal

import pytest

from actionplans.domain.progress.figures import plan_progress
from actionplans.models import PlanProposal
from council.services import revoke_decision
from tests.actionplans.approved_plan import MEETING_DAY, START, adopt, pending
from tests.actionplans.editing import amend, confirm, edit, groups, submit, text_of
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("meeting", "report")]
QUESTION = "Is this still the same work?"
OLD = "کارآموزی"
NEW = "ساخت وبگاه"
RETYPED = {"activities__0__title": NEW}
FIRST = "identity-activities:1"


@pytest.fixture
def report(plan):
    return build.entry(plan.activities.get(number=1), Decimal(80))


def reply(editor, plan, choice, **fields):
    return submit(editor, edit(editor, plan, **RETYPED | fields), **{FIRST: choice})


def reported(plan):
    return {row.facts.title: row.reported for row in plan_progress(plan, day=MEETING_DAY).figures.activities}


def payload():
    return pending().plan_proposals.get().payload


def test_question_needs_an_answer(editor, plan):
    question = edit(editor, plan, **RETYPED)
    assert QUESTION in question.text
    assert FIRST not in form_with(question, "seen")
    assert "Choose yes or no" in text_of(submit(editor, question), "#errors")


def test_yes_keeps_the_reports(editor, plan, facilitator):
    confirm(editor, reply(editor, plan, "same"))
    assert payload() == {"activities": [{"number": 1, "title": NEW}, {"number": 2}]}
    adopt(facilitator)
    assert reported(plan)[NEW] == 80


def test_no_starts_a_new_activity(editor, plan, facilitator):
    typed = {"activities__0__finish": "1403/11/01", "activities__0__weight": "70", "activities__1__weight": "30"}
    confirm(editor, reply(editor, plan, "different", **typed))
    assert list(payload()) == ["activities"]
    adopt(facilitator)
    new = plan.activities.filter(number=3)
    assert new.values_list("title", "start", "finish", "weight").get() == (NEW, START, dt.date(2025, 1, 20), 70)
    assert new.values_list("title_en", "done_when", "done_when_en").get() == ("", "", "")
    assert plan.activities.get(number=1).title == OLD
    assert reported(plan) == {"نشست مشترک": None, NEW: None}


def test_revocation_restores_the_progress(editor, plan, staff):
    confirm(editor, reply(editor, plan, "different"))
    revoke_decision(decision=adopt(staff), by=staff, why="Mistake")
    assert reported(plan)[OLD] == 80


def test_no_keeps_retyped_texts(editor, plan):
    confirm(editor, reply(editor, plan, "different", activities__0__title_en="Site", activities__0__done_when="Live"))
    new = payload()["activities"][-1]
    assert (new["title_en"], new["done_when"]) == ("Site", "Live")
    assert "done_when_en" not in new


def test_no_clears_pending_old_texts(editor, plan):
    amend(editor, plan, activities__0__done_when="Thirty interns")
    confirm(editor, reply(editor, plan, "different"))
    assert "done_when" not in payload()["activities"][-1]


def test_mistaken_yes_can_be_changed(editor, plan):
    confirm(editor, reply(editor, plan, "same", activities__0__title_en="Site"))
    confirm(editor, reply(editor, plan, "different"))
    staying, new = payload()["activities"]
    assert staying == {"number": 2}
    assert (new["title"], new["title_en"]) == (NEW, "Site")


def test_mistaken_no_can_be_changed(editor, plan):
    confirm(editor, reply(editor, plan, "different"))
    confirm(editor, reply(editor, plan, "same", activities__0__DELETE=None, activities__2__DELETE="on"))
    assert payload() == {"activities": [{"number": 1, "title": NEW}, {"number": 2}]}


def test_indicator_keeps_its_own_answer(editor, plan):
    question = edit(editor, plan, **RETYPED, indicators__0__unit_en="students")
    confirm(editor, submit(editor, question, identity__1="same", **{FIRST: "different"}))
    assert payload()["replaced"] == []


@pytest.mark.parametrize("kind", ["reported", "verified"])
def test_review_names_the_removal(editor, plan, report, kind):
    if kind == "verified":
        build.verification(report, percent=Decimal(80))
    assert text_of(reply(editor, plan, "different"), "#progress-effect") == (
        f"If adopted, {kind} progress goes from 48.0% to 0.0% . "
        "A removed activity no longer counts. A new activity starts at zero."
    )


@pytest.mark.parametrize(
    "fields",
    [{"activities__0__title_en": "Site"}, {"activities__0__title": "کارآموزشی"}],
)
def test_other_changes_ask_nothing(editor, plan, fields):
    assert groups(edit(editor, plan, **fields))


def test_typo_with_new_meaning_asks(editor, plan):
    review = edit(editor, plan, activities__0__title="کارآموزشی")
    assert QUESTION in confirm(editor, review, meaning="on").text


@pytest.mark.parametrize("is_withdrawn", [False, True])
def test_short_title_ignores_withdrawn_reports(editor, plan, report, is_withdrawn):
    build.verification(report, "returned", reason="Wrong", is_undo=is_withdrawn)
    assert (QUESTION not in edit(editor, plan, short_title_en="Build a website").text) == is_withdrawn


@pytest.mark.parametrize(
    "fields",
    [
        {"activities__0__title": "نشست مشترک", "activities__1__title": OLD},
        RETYPED | {"activities__0__weight": "30", "activities__2__title": OLD},
        {"activities__0__DELETE": "on", "activities__1__title": OLD, "activities__1__weight": "100"},
    ],
    ids=["swapped", "moved to a new row", "row removed"],
)
def test_reported_title_cannot_move(editor, plan, fields):
    page = edit(editor, plan, **fields)
    assert f"“{OLD}” has progress reports, so its title cannot move" in page.text
    form = form_with(page, "seen")
    assert {name: form[name.replace("__", "-")][0] for name in fields} == fields


def test_unreported_title_can_move(editor, plan):
    assert groups(edit(editor, plan, activities__1__DELETE="on", activities__2__title="نشست مشترک"))


def test_reported_title_can_recur(editor, plan):
    assert QUESTION in edit(editor, plan, activities__1__title=OLD).text


def test_same_plan_is_retitled(editor, plan):
    confirm(editor, submit(editor, edit(editor, plan, title=NEW), identity__plan="same"))
    assert payload() == {"title": NEW}


def test_different_plan_saves_nothing(editor, plan):
    page = submit(editor, edit(editor, plan, title=NEW, contact="Sara"), identity__plan="different")
    plan.refresh_from_db()
    assert "choose “Propose stopping this plan” on its page, and add a new plan" in page.text
    assert form_with(page, "seen")["title"] == [NEW]
    assert plan.contact == ""
    assert not PlanProposal.objects.filter(act="amend").exists()


@pytest.mark.parametrize(("short_title", "is_asked"), [("Build a website", True), ("University", False)])
def test_unrelated_short_title_asks(editor, plan, short_title, is_asked):
    assert (QUESTION in edit(editor, plan, short_title_en=short_title).text) == is_asked
